import { splitLineCells } from "../../base/text/line_cells.ts";

/** A line of digests: a step, and a token (such as a hash) that identifies the state after it. */
export interface DigestLine {
  readonly step: number;
  readonly word: string;
}

/** The format that programs print, allowing the trailing `-` that sha256sum adds. */
const PLAIN = /^\s*(\d{1,15})\s+(\S+)(?:\s+-)?\s*$/;
const MEMBER = String.raw`\s*"(\w+)"\s*:\s*(?:"([^"\\]+)"|([\w.+-]+))\s*`;
const OBJECT = new RegExp(String.raw`^\s*\{${MEMBER},${MEMBER}\}[\s,]*$`);
/** Names that identify the step in a header row, or in JSON whose values are both numbers. */
const STEP = /^(step|tick|operation|op)$/i;

/**
 * Parses a digest line in plain text, JSON or spreadsheet form; null if it is invalid. The digest
 * stays a string, because it may be a number too large for a double.
 */
export function parseDigestLine(text: string): DigestLine | null {
  const [, step, word] = PLAIN.exec(text) ?? [];
  if (step !== undefined && word !== undefined) return { step: Number(step), word };
  if (text.trimStart().startsWith("{")) return parseJsonLine(text);
  const [number = "", cell = "", ...others] = splitLineCells(text);
  const isRead = /^\d{1,15}$/.test(number) && /^\S+$/.test(cell) && others.length === 0;
  return isRead ? { step: Number(number), word: cell } : null;
}

function parseJsonLine(text: string): DigestLine | null {
  const match = OBJECT.exec(text);
  if (match === null) return null;
  const members = [match.slice(1, 4), match.slice(4, 7)].map(([name = "", quoted, plain]) => ({
    name,
    word: quoted ?? plain ?? "",
    isNumber: /^\d{1,15}$/.test(plain ?? ""),
  }));
  const numbers = members.filter(({ isNumber }) => isNumber);
  const step = numbers.length === 1 ? numbers[0] : numbers.find(({ name }) => STEP.test(name));
  const other = members.find((member) => member !== step);
  if (step === undefined || other === undefined || other.word === "null") return null;
  return { step: Number(step.word), word: other.word };
}

/** Like {@link parseDigestLine}, but requires a SHA-256 and returns it in lower case. */
export function parseHashLine(
  text: string,
): { readonly step: number; readonly sha256: string } | null {
  const line =
    parseDigestLine(text) ?? parseDigestLine(splitLineCells(text).toReversed().join(" "));
  const isHash = line !== null && line.step < 1e10 && /^[0-9A-Fa-f]{64}$/.test(line.word);
  return isHash ? { step: line.step, sha256: line.word.toLowerCase() } : null;
}

/** Whether a line is a spreadsheet's header row, such as `step,sha256`. */
export function isDigestsHeading(text: string): boolean {
  const names = splitLineCells(text);
  return names.length === 2 && names.some((name) => STEP.test(name)) && names.some(isHashName);
}

function isHashName(name: string): boolean {
  return /^(sha-?256|hash|digest)$/i.test(name);
}
