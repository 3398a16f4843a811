/**
 * Text that isn't UTF-8 may have bytes that are valid UTF-8 by chance. A report must show those as
 * bytes too, or it would quote characters that the file doesn't hold.
 */

import type { Content, Contents } from "../../base/pasted/contents.ts";
import { escapeNonAscii, losslessBytes, losslessText } from "../../base/text/lossless_text.ts";
import {
  type Diff,
  type Difference,
  type DifferenceSide,
  mapPaths,
} from "../../trees/difference.ts";
import type { Path, PathStep } from "../../trees/path.ts";

/** Escapes a value or name, unless one of the files that hold it is UTF-8. */
export function escapeIn(contents: readonly Content[], text: string): string {
  const isKept = !/[\x80-\uffff]/.test(text) || contents.some(({ isUtf8 }) => isUtf8());
  return isKept ? text : escapeNonAscii(text);
}

/**
 * Escapes two values that are shown side by side. If one is escaped, so are their equal beginnings
 * in both, which would otherwise look like the difference.
 */
export function escapePair(
  contents: Contents,
  [a, b]: readonly [string, string],
): [string, string] {
  const at = a.search(/(?![‹›…])[\x80-\uffff]/);
  const beginAlike = at >= 0 && a.slice(0, at + 1) === b.slice(0, at + 1);
  return beginAlike && !contents.every(({ isUtf8 }) => isUtf8())
    ? [escapeNonAscii(a), escapeNonAscii(b)]
    : [escapeIn([contents[0]], a), escapeIn([contents[1]], b)];
}

/** Undoes the escaping of a path, so that one copied from a report still selects its value. */
export function unescapePath(text: string): string {
  return text.includes("‹0x") ? losslessText(losslessBytes(text)) : text;
}

/** Escapes all values and paths in a diff. */
export function escapeDiff(diff: Diff, contents: Contents): Diff {
  const differences = diff.differences.map((difference) => escapeDifference(difference, contents));
  return { ...mapPaths(diff, (path) => escapePath(contents, path)), differences };
}

function escapeDifference(difference: Difference, contents: Contents): Difference {
  const { path, others, expected, actual, order } = difference;
  const holders = contents.filter((_, side) => [expected, actual][side] !== null);
  const texts = escapePair(contents, [expected?.text ?? "", actual?.text ?? ""]);
  const inFile = <T extends Pick<DifferenceSide, "text">>(content: Content, part: T): T => ({
    ...part,
    text: escapeIn([content], part.text),
  });
  return {
    ...difference,
    path: escapePath(holders, path),
    others: others.map((other) => escapePath(holders, other)),
    expected: expected && { ...expected, text: texts[0] },
    actual: actual && { ...actual, text: texts[1] },
    order: order && {
      ...order,
      divergence: [
        inFile(contents[0], order.divergence[0]),
        inFile(contents[1], order.divergence[1]),
      ],
      moved: { ...order.moved, first: order.moved.first.map((part) => inFile(contents[1], part)) },
    },
  };
}

function escapePath(contents: readonly Content[], path: Path): Path {
  return path.map((step): PathStep => {
    if ("key" in step) {
      return { ...step, key: escapeIn(contents, step.key), value: escapeIn(contents, step.value) };
    }
    if (!("name" in step)) return step;
    const name = escapeIn(contents, step.name);
    // Some steps, such as ALL_LINES, are recognised by their identity.
    return name === step.name ? step : { ...step, name };
  });
}
