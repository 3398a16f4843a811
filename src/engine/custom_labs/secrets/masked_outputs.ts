import { countLines } from "../../../base/text/input_text.ts";
import type { CustomLab } from "../../../custom_labs/custom_lab.ts";
import type { CompareSettings } from "../../../files/diff/files_findings.ts";
import type { FormatDiff } from "../../../files/diff/format_diff.ts";
import { detectFormats } from "../../../files/formats/index.ts";
import { compareLabDumps } from "../check_custom.ts";
import { findSecrets } from "./find_secrets.ts";
import { maskDiff } from "./masked_diff.ts";

type Outputs = readonly [expected: Uint8Array | null, actual: Uint8Array | null];

/**
 * Returns a failing case's two texts as a report may show them whole. A side is null if it is absent,
 * or if it may hold a secret that can't be masked.
 */
export async function maskOutputs(
  { layout }: CustomLab,
  outputs: Outputs,
  settings: CompareSettings,
): Promise<Outputs> {
  const [expected, actual] = outputs;
  if (!settings.mayHoldSecret || (expected ?? actual) === null) return outputs;
  // An answer alone has each field in its place. An output alone may not.
  const files = [expected ?? new Uint8Array(), actual ?? (expected as Uint8Array)] as const;
  const { contents, binary } = detectFormats(files, settings);
  if (layout !== null || binary.length > 0 || contents[0].encoding === null) return [null, null];
  const quote = (masks: FormatDiff["masked"]): Outputs => [
    expected && (masks?.[0].quote() ?? null),
    actual && (masks?.[1].quote() ?? null),
  ];
  const masks = await findSecrets(contents, settings, null);
  const shown = quote(masks);
  // Comparing is slow, so skip it if both sides are valid JSON with the same number of lines.
  // Compare anyway if a secret recurs, because that may be the wrong value, which must stay visible.
  const isUnsure =
    countLines(files[0]) !== countLines(files[1]) ||
    masks.some(
      (mask) => mask.parsed.format !== "json" || mask.unparsed.length > 0 || mask.hasRecurrence,
    );
  const { text = null } =
    expected && actual && isUnsure ? await compareLabDumps(files, null, settings) : {};
  return text ? quote((await maskDiff(text, settings)).masked) : shown;
}
