import { LIMITS } from "../../base/limits.ts";
import { isText } from "../../base/pasted/contents.ts";
import { losslessText } from "../../base/text/lossless_text.ts";
import type { CustomCase } from "../cases/read_cases.ts";
import { type CustomLab, readListedFile } from "../custom_lab.ts";

/** The report field with a failing case's input; empty unless the input is a short text. */
export async function shortInputField(
  { files }: CustomLab,
  { input }: CustomCase,
): Promise<{ input?: string }> {
  if (input === undefined || input.size_bytes > LIMITS.shown_input_bytes) return {};
  // The verdict doesn't depend on this read, so its failure mustn't end the exam.
  const bytes = await readListedFile(files, input).catch(() => null);
  return bytes !== null && isText(bytes) ? { input: losslessText(bytes) } : {};
}
