import type { Format } from "../format.ts";
import { memberOf, type Rule, type Selection, VALUE_SPELLING } from "../selection.ts";
import { NONE } from "../tree.ts";
import { type BrokenJson, jsonFault } from "./json_fault.ts";
import { JsonScan } from "./json_scan.ts";
import { JsonTree, LINE } from "./json_tree.ts";

/** JSON, or JSON lines if either file has several texts. */
export const JSON_FORMAT: Format = {
  *open([one, other], { selection, masks, linesBefore = 0, isNamed, pieces }) {
    const takesScalar = isNamed === true || selection.ignoresForm(VALUE_SPELLING);
    const ours = yield* JsonScan.of(one, takesScalar, pieces);
    const theirs = one === other ? ours : yield* JsonScan.of(other, takesScalar, pieces, ours);
    const scans = [ours, theirs];
    const isTooDeep = scans.some((scan) => scan.isTooDeep);
    const [unfit, second] = scans.filter((scan) => scan.unfit !== null || scan.texts.length === 0);
    const broken: BrokenJson | null =
      unfit === undefined || second !== undefined || isTooDeep
        ? null
        : { file: unfit === ours ? "expected" : "actual", ...jsonFault(unfit) };
    const hasText = unfit !== undefined;
    // Timestamps are parts of text, so a log with some lines of JSON stays a log.
    const isLog = hasText && masks.length > 0 && !isNamed;
    if (isLog || scans.some(({ texts }) => texts.length === 0)) {
      return { trees: null, selection, broken, isTooDeep };
    }
    const isLines = scans.some(({ texts }) => texts.length > 1);
    const treeOf = (scan: JsonScan) => new JsonTree(scan, isLines, linesBefore);
    const trees = [treeOf(ours), treeOf(theirs)] as const;
    const isAsked = [...selection.ignored, ...selection.only].some(isInFirstLine);
    const isOneStep = isAsked && !isLines && !trees.some(hasLines);
    return { trees, selection: isOneStep ? inOneStep(selection) : selection, broken, hasText };
  },
};

function inOneStep(selection: Selection): Selection {
  const inFile = (rule: Rule) =>
    isInFirstLine(rule) ? { ...rule, path: rule.path?.slice(2) ?? null } : rule;
  return selection.mapRules(inFile);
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
