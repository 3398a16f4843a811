import { firstDifference } from "../../../base/bytes.ts";
import type { RunContext } from "../../../base/run_context.ts";
import { EQUAL_BYTES_SHOWN, MAX_EXCERPT_BYTES } from "../../../base/text/excerpt.ts";
import { losslessBytes, losslessText } from "../../../base/text/lossless_text.ts";
import { escapeIn } from "../../../files/diff/escaped_text.ts";
import type { CompareSettings } from "../../../files/diff/files_findings.ts";
import type { FormatDiff } from "../../../files/diff/format_diff.ts";
import { type BrokenJson, tokensAround } from "../../../files/formats/json/json_parse_error.ts";
import { showFormattingDifference } from "../../../files/formats/lines/text_value.ts";
import { isAllLines } from "../../../report/files/difference_messages.ts";
import { type Difference, type DifferenceSide, mapPaths } from "../../../trees/difference.ts";
import type { PathStep } from "../../../trees/path.ts";
import { findSecrets, type MaskedFile } from "./find_secrets.ts";
import { TextMask } from "./text_mask.ts";

type Masks = readonly [MaskedFile, MaskedFile];

/**
 * Quotes a diff's values again, with `***` for what isn't compared. Each quote is masked before it is
 * cut, or half a token could remain. Verdicts and offsets stay as they are.
 */
export async function maskDiff(
  formatDiff: FormatDiff,
  settings: CompareSettings,
  runContext?: RunContext,
): Promise<FormatDiff> {
  const { diff, contents, broken } = formatDiff;
  const masks = await findSecrets(contents, settings, formatDiff, runContext);
  // The user needs to see a wrong value, even if an uncompared one happens to equal it.
  for (const { expected, actual } of diff.differences.filter(isWrongValue)) {
    for (const [i, side] of [expected, actual].entries()) {
      const mask = masks[i] as MaskedFile;
      if (side !== null) mask.secrets.delete(mask.valueAt(side.start, side.end));
    }
  }
  const differences = diff.differences.map((difference) =>
    maskDifference(difference, formatDiff, masks),
  );
  return {
    ...formatDiff,
    diff: mapPaths({ ...diff, differences }, (path) => path.map((step) => maskStep(step, masks))),
    broken: broken && maskError(broken, masks[broken.file === "expected" ? 0 : 1]),
    masked: masks,
  };
}

function maskError(broken: BrokenJson, mask: TextMask): BrokenJson {
  const { offset, found } = broken;
  const before = mask.quote(Math.max(0, offset - MAX_EXCERPT_BYTES), offset);
  const after = mask.quote(offset, Math.min(mask.bytes.length, offset + MAX_EXCERPT_BYTES));
  return { ...broken, ...tokensAround(before, after, found === null) };
}

/** A whole line doesn't count, because a stray one may be a debug print of a secret. */
function isWrongValue({ what, path }: Difference): boolean {
  const isElement = !("name" in (path.at(-1) ?? {}));
  return (what === "changed" || isElement) && !isAllLines(path.slice(0, -1));
}

function maskDifference(
  difference: Difference,
  { parsed, contents, format }: FormatDiff,
  masks: Masks,
): Difference {
  const { what, form, region, expected, actual, order } = difference;
  if (region === "lead") return difference;
  // Only a changed value is shown from where it differs. Otherwise its start is enough.
  const max = what === "changed" ? Infinity : 4 * MAX_EXCERPT_BYTES;
  const bytesOf = (i: 0 | 1, side: DifferenceSide | null) =>
    side === null
      ? new Uint8Array()
      : masks[i].quote(side.start, Math.min(side.end, side.start + max));
  const both = [bytesOf(0, expected), bytesOf(1, actual)] as const;
  const isLong = both.some(({ length }) => length > MAX_EXCERPT_BYTES);
  const from =
    isLong && what === "changed" ? Math.max(0, firstDifference(...both) - EQUAL_BYTES_SHOWN) : 0;
  const formatting =
    format !== "json" && form !== null ? showFormattingDifference(difference, ...both) : null;
  const requote = <Side extends DifferenceSide>(i: 0 | 1, side: Side, text?: string): Side => {
    const shown = text ?? parsed[i].tree.show(side.node, from, bytesOf(i, side));
    return { ...side, text: escapeIn([contents[i]], shown) };
  };
  // A reordering of fields quotes only their names.
  const maskMoved = <Side extends DifferenceSide>(i: 0 | 1, side: Side) =>
    order?.of === "fields" ? side : requote(i, side);
  return {
    ...difference,
    expected: expected && requote(0, expected, formatting?.[0]),
    actual: actual && requote(1, actual, formatting?.[1]),
    order: order && {
      ...order,
      moved: { ...order.moved, first: order.moved.first.map((side) => maskMoved(1, side)) },
      divergence: [maskMoved(0, order.divergence[0]), maskMoved(1, order.divergence[1])],
    },
  };
}

/** Leaves what the path needs to locate a value: a name that both files have, and a whole key. */
function maskStep(step: PathStep, masks: Masks): PathStep {
  const mask = (text: string) =>
    losslessText(new TextMask(losslessBytes(text), masks[0].secrets).quote());
  if ("key" in step) {
    const value = mask(step.value);
    return /^"?\*\*\*"?$/.test(value) ? step : { ...step, value };
  }
  if (!("name" in step) || masks.every(({ fields }) => fields.has(step.name))) return step;
  const name = mask(step.name);
  return name === step.name ? step : { ...step, name };
}
