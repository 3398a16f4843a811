import { LIMITS } from "../../base/limits.ts";
import { ENCODINGS } from "../../base/pasted/encodings.ts";
import type { ByteNotation } from "../../base/pasted/notation.ts";
import { detectNotation, readPasted, textIn } from "../../base/pasted/read_pasted.ts";
import { DIGEST_BYTES } from "../diff/raw/digests.ts";
import { type DecodedComparison, describePastedHint } from "../report/pasted_messages.ts";
import type { ComparedPair } from "./compared_pair.ts";
import type { NamedFile } from "./decoded_files.ts";

type Compare = (a: NamedFile, b: NamedFile) => Promise<ComparedPair>;

/**
 * Builds a hint from comparing the decoded files. Null if they can't be decoded, or aren't clearly
 * encoded bytes.
 */
export async function pastedHint(
  files: readonly NamedFile[],
  compare: Compare,
): Promise<{ readonly hint: string; readonly suggested_as: string } | null> {
  const [a, b] = files.map(tryDecode);
  if (!a || !b) return null;
  const forms = [a, b].flatMap(({ form }) => form ?? []);
  const as = ENCODINGS.find((encoding) => forms.some((form) => form.encodings[0] === encoding));
  if (as === undefined) return null;
  const shown = summariseComparison(await compare(a, b));
  if (shown.kind === "nothing" && !a.isEvident && !b.isEvident) return null;
  const hint = describePastedHint(
    forms.map(({ name }) => name),
    as,
    shown,
  );
  return { hint, suggested_as: as };
}

function tryDecode(file: NamedFile) {
  const text = textIn(file.bytes);
  if (text === null)
    return file.bytes.length === 0 ? null : { ...file, form: null, isEvident: false };
  const form = detectNotation(text);
  const bytes = form && readPasted(text, form, LIMITS.hinted_text_bytes);
  if (form === null || !(bytes instanceof Uint8Array)) return null;
  return { ...file, bytes, form, isEvident: isEvident(text.trim(), form, bytes.length) };
}

/** A single word that decodes to at most this many bytes may be a number, a checksum or an id. */
const NUMBER_BYTES = 8;

/** Whether `text` is almost certainly encoded bytes. */
function isEvident(text: string, form: ByteNotation, size: number): boolean {
  if (!/\s/.test(text) && (size <= NUMBER_BYTES || DIGEST_BYTES.includes(size))) return false;
  if (form.name === "base64") return /[A-Z]/.test(text) && /\d.*\d|[+=]/s.test(text);
  // Several lines of plain numbers are more likely a table than encoded bytes.
  if (/^\w{3,19}([\s,]+\w+)*$/.test(text.slice(0, 64).trimEnd()) && text.includes("\n"))
    return false;
  return form.name !== "hex" || /[a-fx]|\b0\d\b/i.test(text);
}

function summariseComparison(compared: ComparedPair): DecodedComparison {
  const { report } = compared;
  if (report.verdict === "match") return { kind: "same", size: report.expected.size_bytes ?? 0 };
  if (compared.lab !== null) return { kind: "format", format: `dumps of ${report.lab}`, report };
  if (compared.damage !== null) return { kind: "damage", damage: compared.damage };
  const { format, recognised_by: sign } = report.files ?? {};
  if (format !== undefined && (sign !== undefined || format !== "text")) {
    return { kind: "format", format, report };
  }
  const possible = compared.findings.doubts?.flatMap((note) =>
    note.why === "possible" ? note.names : [],
  );
  return { kind: "nothing", possible: possible ?? [] };
}
