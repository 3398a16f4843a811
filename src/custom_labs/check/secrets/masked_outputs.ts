import { finished } from "../../../base/work.ts";
import { isJoinedFolder } from "../../../files/compare/folder_dump.ts";
import { parseText } from "../../../files/diff/compare_formats.ts";
import type { CompareSettings } from "../../../files/diff/files_findings.ts";
import { detectFormats } from "../../../files/formats/index.ts";
import type { CustomLab } from "../../custom_lab.ts";
import { markText } from "./marked_text.ts";
import { cutQuote, maskQuotes } from "./masked_quotes.ts";

type Outputs = readonly [expected: Uint8Array | null, actual: Uint8Array | null];

/**
 * Returns a failing case's two texts as a report may show them whole. A side is null if it is absent,
 * or if it may hold a secret that can't be masked.
 */
export async function maskOutputs(
  { layout }: CustomLab,
  outputs: Outputs,
  settings: CompareSettings,
): Promise<readonly [...Outputs, hasSuspect?: boolean]> {
  const [expected, actual] = outputs;
  if (!settings.mayHoldSecret || (expected ?? actual) === null) return outputs;
  const files = [expected ?? new Uint8Array(), actual ?? (expected as Uint8Array)] as const;
  const { contents, binary } = detectFormats(files, settings);
  const isPlain = layout === null && binary.length === 0 && !files.some(isJoinedFolder);
  if (!isPlain || contents[0].encoding === null) return [null, null];
  const inActual = await parseText(contents[1], settings, undefined, contents[0]);
  const texts = [
    await markText(contents[0], settings),
    await markText(contents[1], settings, undefined, inActual),
  ] as const;
  const quotes = texts.map((text) => cutQuote(text));
  const masked = finished(maskQuotes(quotes, [[texts[0]], [texts[1]]], settings));
  return [
    expected && (masked.texts[0] ?? null),
    actual && (masked.texts[1] ?? null),
    masked.hasSuspect,
  ];
}
