// @ts-check
/**
 * Adds what Node 20 lacks, and recognises versions that are too old. Entry points import it first,
 * so it must load on any Node.
 */

const { node } = process.versions;
const [major = 0, minor = 0] = node.split(".").map(Number);
// The package promises Node 22, but runs wherever util.styleText exists. A clone relies on that for
// Node 20.
const canRun = major >= 22 || (major === 21 && minor >= 7) || (major === 20 && minor >= 12);

/** Why Assay can't run on this Node; null if it can. */
export const NODE_PROBLEM = canRun ? null : `assay needs Node 22 or later; this is Node ${node}`;

if (Map.groupBy === undefined) {
  Map.groupBy = (items, keyOf) => {
    const groups = new Map();
    let index = 0;
    for (const item of items) {
      const key = keyOf(item, index++);
      const group = groups.get(key);
      if (group === undefined) groups.set(key, [item]);
      else group.push(item);
    }
    return groups;
  };
}
