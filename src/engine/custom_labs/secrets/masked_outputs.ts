import type { CustomLab } from "../../../custom_labs/custom_lab.ts";
import type { CompareSettings } from "../../../files/diff/files_findings.ts";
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
  const { text } =
    expected && actual ? await compareLabDumps(files, null, settings) : { text: null };
  const masks = text
    ? (await maskDiff(text, settings)).masked
    : await findSecrets(contents, settings, null);
  return [expected && (masks?.[0].quote() ?? null), actual && (masks?.[1].quote() ?? null)];
}
