/**
 * The format of data/<lab>/released_ids.tsv. To keep the file small, one row holds all ids of a
 * rule or a mutated function. Its columns are that rule or function, its section, and the rest of
 * each id:
 *
 *     kv#heal             kv.md, "Operations"  a 1 2 3
 *     replica.Replica.at  kv.md, "State"       constant-plus-one:0a1b2c3,1x2y3z4 operator:0q9r8s7
 */

/** Maps each mutation, rule or step id to its section of the specification, or to null. */
export type IdTable = ReadonlyMap<string, string | null>;

const HEADER =
  "# Written by `npm run generate`; scripts/generate/id_table.ts describes the format.";

export const isRuleOrStep = (id: string): boolean => id.includes("#");

/** The rule or function that an id belongs to. */
export const ownerOf = (id: string): string => id.split(isRuleOrStep(id) ? "." : ":")[0] as string;

export function formatIdTable(table: IdTable): string {
  const groups = Map.groupBy(
    [...table.keys()].sort(),
    (id) => `${ownerOf(id)}\t${table.get(id) ?? ""}`,
  );
  const rows = [...groups].map(([head, ids]) => {
    const endings = ids.map((id) => id.slice(ownerOf(id).length + 1)).filter(Boolean);
    const words = isRuleOrStep(head) ? endings : groupByMutator(endings);
    return `${head}\t${words.join(" ")}`.trimEnd();
  });
  return [HEADER, ...rows, ""].join("\n");
}

export function parseIdTable(text: string): IdTable {
  const rows = text.split(/\r?\n/).filter((row) => row !== "" && !row.startsWith("#"));
  return new Map(
    rows.flatMap((row) => {
      const [owner = "", section, endings] = row.split("\t");
      const words = endings?.split(" ") ?? [];
      const ids = isRuleOrStep(owner)
        ? [owner, ...words.map((step) => `${owner}.${step}`)]
        : words.flatMap(expandHashes).map((ending) => `${owner}:${ending}`);
      return ids.map((id) => [id, section || null] as const);
    }),
  );
}

/** Joins `mutator:a` and `mutator:b` into `mutator:a,b`. */
function groupByMutator(endings: readonly string[]): string[] {
  const pairs = endings.map((ending) => ending.split(":"));
  return [...Map.groupBy(pairs, ([mutator]) => mutator)].map(
    ([mutator, group]) => `${mutator}:${group.map(([, hash]) => hash).join(",")}`,
  );
}

/** The reverse of {@link groupByMutator}, for one word. */
function expandHashes(word: string): string[] {
  const [mutator, hashes = ""] = word.split(":");
  return hashes.split(",").map((hash) => `${mutator}:${hash}`);
}
