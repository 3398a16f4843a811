import type { Pieces, Work } from "../../base/work.ts";
import { memberOf, type Rule, Selection, VALUE_SPELLING } from "../selection.ts";
import { NONE } from "../tree.ts";
import { JsonScan } from "./json_scan.ts";
import { JsonTree, LINE } from "./json_tree.ts";

/** Files of JSON that are compared with each other. */
export interface JsonFiles {
  readonly scans: readonly JsonScan[];
  /** null unless all files are JSON. */
  readonly trees: readonly JsonTree[] | null;
  /** Whether they have a text on each line. If one file has several, that holds for all. */
  readonly isLines: boolean;
  /** The given selection, with its paths as these trees have them. */
  readonly selection: Selection;
}

/** `linesBefore` lines come before the given bytes in their files. */
export function* openingJson(
  files: readonly Uint8Array[],
  given: Selection,
  linesBefore: number,
  pieces: Pieces,
): Work<JsonFiles> {
  const scans: JsonScan[] = [];
  const takesScalar = given.ignoresForm(VALUE_SPELLING);
  for (const bytes of files) scans.push(yield* JsonScan.of(bytes, takesScalar, pieces, scans[0]));
  const isLines = scans.some(({ texts }) => texts.length > 1);
  if (scans.some(({ texts }) => texts.length === 0)) {
    return { scans, trees: null, isLines, selection: given };
  }
  const trees = scans.map((scan) => new JsonTree(scan, isLines, linesBefore));
  const { ignored, only, tolerance } = given;
  const isOneStep = !isLines && [...ignored, ...only].some(isInFirstLine) && !trees.some(hasLines);
  const inOneStep = (rule: Rule) =>
    isInFirstLine(rule) ? { ...rule, path: rule.path?.slice(2) ?? null } : rule;
  const selection = isOneStep
    ? new Selection(ignored.map(inOneStep), only.map(inOneStep), tolerance)
    : given;
  return { scans, trees, isLines, selection };
}

/** A trace of one step looks like a plain file. There, `line[].x` means its `x`. */
function isInFirstLine({ path }: Rule): boolean {
  const [list, line, inner] = path ?? [];
  if (list === undefined || line === undefined || inner === undefined) return false;
  const isFirst = "any" in line || ("index" in line && line.index === 1);
  return "name" in list && list.name === LINE && isFirst;
}

function hasLines(tree: JsonTree): boolean {
  const list = memberOf(tree, tree.root, LINE);
  return list !== NONE && tree.shape(list) === "list";
}
