import { withLf } from "../../base/bytes.ts";
import { sha256Hex } from "../../base/sha256.ts";

/** Recognises an input whose line ends were converted after recording, as Git for Windows does. */

const [CR, LF] = [0x0d, 0x0a];

function withCrlf(bytes: Uint8Array): Uint8Array {
  const converted = new Uint8Array(2 * bytes.length);
  let length = 0;
  for (const byte of withLf(bytes)) {
    if (byte === LF) converted[length++] = CR;
    converted[length++] = byte;
  }
  return converted.subarray(0, length);
}

export interface InputConversion {
  /** Says how the line ends changed. */
  readonly change: string;
  /** Says how to restore them. Recording again would break the lab in every other checkout. */
  readonly advice: string;
}

/** Returns null unless converting a changed input's line ends restores its recorded hash. */
export async function describeConvertedInput(
  path: string,
  bytes: Uint8Array,
  recordedSha256: string | undefined,
): Promise<InputConversion | null> {
  const wasLf = (await sha256Hex(withLf(bytes))) === recordedSha256;
  if (!wasLf && (await sha256Hex(withCrlf(bytes))) !== recordedSha256) return null;
  const [recorded, actual] = wasLf ? ["LF", "CRLF"] : ["CRLF", "LF"];
  const folder = path.startsWith("../") ? "the input's folder" : "the lab's folder";
  const change = `${path}: only its line ends changed after recording, from ${recorded} to ${actual}.`;
  const advice = [
    `To stop git from converting them, add the line "* -text" to .gitattributes in ${folder}.`,
    "Then delete the inputs and check them out again before you commit.",
    // git stores converted files with LF, so checking them out again may not restore CRLF.
    ...(wasLf ? [] : ["If they still have LF, copy them from where the lab was recorded."]),
  ].join(" ");
  return { change, advice };
}
