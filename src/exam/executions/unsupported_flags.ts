import { isText } from "../../base/pasted/contents.ts";
import { latin1Text } from "../../base/text/byte_characters.ts";
import { crashIn, errorSummary, plainLines, withoutColours } from "../../base/text/error_output.ts";
import { describeProcessEnd, isErrorExit } from "./ending.ts";
import { type Execution, type FailedExecution, HEAD_BYTES, sizeOfOutput } from "./outputs.ts";
import { unwrapEnd, withoutWrapperLines } from "./wrappers.ts";

/**
 * Detects that a program doesn't support a flag: it either refuses the flag outright, or treats it
 * like an unknown flag. Both checks need only the output's size and first bytes, which is all that
 * the curl job sends at first.
 */

export const UNKNOWN_FLAG = "--no-such-flag";

const NOT_IMPLEMENTED = /not ?(yet )?implemented|unimplemented/i;
const NOT_SUPPORTED = /(not|n't) ?(yet )?(support|implement)|un(supported|implemented)/i;
const NAMES_A_FLAG = /--\w|\b(flag|option|argument)/i;
/** Matches an internal error such as `unsupported message type`. */
const NAMES_SOMETHING_ELSE = /un(supported|implemented) +\w/i;

/** Whether the program exited with an error, without crashing or starting its output. */
export function isPlainError(execution: Execution): execution is FailedExecution {
  if (execution.kind === "output" || execution.ending === undefined) return false;
  return isErrorExit(execution.ending, execution.trouble.stderr) && !hasPartOfOutput(execution);
}

/**
 * Whether an execution shows by itself that the program lacks a flag: it exits with code 2, or says
 * so. Any other error may be a bug, unless an unknown flag gets {@link isSameAnswer the same}.
 */
export function isPlainRefusal(execution: Execution): boolean {
  if (execution.kind === "output" || execution.ending === undefined || hasPartOfOutput(execution))
    return false;
  const { kind, stderr } = execution.trouble;
  const crash = crashIn(stderr);
  if (crash !== null) return crash !== "sanitizer" && NOT_IMPLEMENTED.test(errorSummary(stderr));
  return (
    isPlainError(execution) &&
    (kind === "refused" || [stderr, outputHead(execution)].some(saysUnsupported))
  );
}

/** Earlier lines may be a log, so only the last one counts without naming a flag. */
function saysUnsupported(message: string): boolean {
  return withoutWrapperLines(message).some((line, i, { length }) => {
    const isLastWord = i === length - 1 && !NAMES_SOMETHING_ELSE.test(line);
    return NOT_SUPPORTED.test(line) && (isLastWord || NAMES_A_FLAG.test(line));
  });
}

/** Whether a program printed real output, rather than nothing or a message such as its usage. */
export function hasPartOfOutput(execution: Execution): boolean {
  return isBinary(execution) || !isProse(outputHead(execution));
}

/**
 * Matches a badly formatted hash: hex digits of any length, a memory address, base64, or a list of
 * bytes.
 */
const LIKE_A_HASH =
  /\b(0x)?(?=\d{0,32}[a-f])[0-9a-f]{8}|[a-z0-9+]{32}|[\w+/-]{43}=|(\b(0x)?[0-9a-f]{1,3}[ ,:-]{1,3}){12}/i;

/**
 * Whether a string is a human-readable message, with nothing resembling a hash, digests or events.
 */
export function isProse(text: string): boolean {
  const hasWords = /[a-z]{2}|[A-Z]{2}:? /.test(text) || text.trim() === "";
  return hasWords && !/^\s*(\d+[\s,]+\S+\s*(\n|$)|\{"kind")/.test(text) && !LIKE_A_HASH.test(text);
}

export function isBinary(execution: Execution): boolean {
  const { length } = outputHead(execution);
  const hasNul = length < Math.min(sizeOfOutput(execution) ?? HEAD_BYTES, HEAD_BYTES);
  return hasNul || !isText(execution.stdout?.subarray(0, length) ?? new Uint8Array());
}

/** Returns the start of the output, up to the first NUL, which a shell variable can't hold. */
export function outputHead({ stdout }: Execution): string {
  return stdout ? (latin1Text(stdout.subarray(0, HEAD_BYTES)).split("\0", 1)[0] as string) : "";
}

/** Whether two executions succeeded and printed the same output, as far as it is known. */
export function isSameOutput(a: Execution, b: Execution | undefined): boolean {
  if (a.kind !== "output" || b?.kind !== "output") return false;
  if (a.sha256 !== undefined && b.sha256 !== undefined) return a.sha256 === b.sha256;
  return sizeOfOutput(a) === sizeOfOutput(b) && outputHead(a) === outputHead(b);
}

/** A timeout may come from a busy machine, so it never shows that a flag is unsupported. */
export function hasTimedOut(execution: Execution): boolean {
  return execution.kind === "trouble" && execution.trouble.kind === "timed-out";
}

/**
 * Whether an execution with `flag` has the same exit code, output and error as the one with
 * {@link UNKNOWN_FLAG}, apart from the flag names. An error may also repeat any of `args`, the
 * other arguments of both executions.
 */
export function isSameAnswer(
  execution: Execution,
  flag: string,
  unknown: Execution,
  args = "",
): boolean {
  if (hasTimedOut(execution)) return false;
  // Mask the names without their dashes, because Go's `flag` package prints only one.
  const mask = (text: string) =>
    text.replaceAll(UNKNOWN_FLAG.slice(2), "FLAG").replaceAll(flag.slice(2), "FLAG");
  if (mask(describeAnswer(execution)) !== mask(describeAnswer(unknown))) return false;
  if (isPlainError(execution) && isPlainError(unknown)) {
    const echoed = `${flag} ${UNKNOWN_FLAG} ${args}`;
    return callsFlagUnknown(execution, flag) || isSameError(execution, unknown, echoed);
  }

  const [size, unknownSize] = [sizeOfOutput(execution) ?? 0, sizeOfOutput(unknown) ?? 0];
  const mentions = (unknownSize - size) / (UNKNOWN_FLAG.length - flag.length);
  if (mentions < 0 || !Number.isInteger(mentions)) return false;
  // The two executions may come from different cases, so mask their hashes.
  const [head = "", unknownHead = ""] = [execution, unknown].map((compared) =>
    mask(outputHead(compared)).replace(/[0-9a-f]{12,}/g, (digits) => "0".repeat(digits.length)),
  );
  if (unknownSize <= HEAD_BYTES) return head === unknownHead;
  // Ignore the end of the head, which may cut off a name or hash and so leave it unmasked.
  return head.startsWith(
    unknownHead.slice(0, Math.max(1, unknownHead.length - UNKNOWN_FLAG.length)),
  );
}

const UNKNOWN = "(unknown|unrecogni[sz]ed|unexpected|invalid|undefined|unsupported)";
const FLAG_NOUN = "(flag|option|argument|arg|parameter|switch)s?";

/** True for `unknown option '--dump'`, but not for `--dump: invalid state`. */
function callsFlagUnknown(execution: FailedExecution, flag: string): boolean {
  const name = String.raw`\b${flag.slice(2)}(?![\w-])`;
  const phrases = [
    String.raw`${UNKNOWN}( [\w-]+)? ${FLAG_NOUN}\W+${name}`,
    String.raw`${UNKNOWN}\W+-${name}\W*$`,
    String.raw`-${name}\W+(is )?(an? )?${UNKNOWN}( flag| option|\W*$)`,
  ];
  const pattern = new RegExp(phrases.join("|"), "i");
  const lines = [execution.trouble.stderr, outputHead(execution)].flatMap(plainLines);
  return lines.some((line) => pattern.test(line));
}

/** Whether two errors have the same words, apart from digits, flags and the words in `args`. */
function isSameError(a: FailedExecution, b: FailedExecution, args: string): boolean {
  const echoed = new Set(listWords(args));
  const normalize = (text: string) =>
    listWords(text.replace(/--[\w-]+/g, ""))
      .filter((word) => !echoed.has(word))
      .join(" ");
  if (normalize(a.trouble.stderr) !== normalize(b.trouble.stderr)) return false;
  // Only the start of stdout is known, and arguments of different lengths shift where it is cut.
  const isCutShort = (execution: Execution) => (sizeOfOutput(execution) ?? 0) > HEAD_BYTES;
  const readHead = (execution: Execution) => {
    const head = outputHead(execution);
    return normalize(isCutShort(execution) ? head.replace(/[\p{L}-]+$/u, "") : head);
  };
  const isStartOf = (part: Execution, whole: Execution) =>
    isCutShort(part) && readHead(part) !== "" && readHead(whole).startsWith(readHead(part));
  return readHead(a) === readHead(b) || isStartOf(a, b) || isStartOf(b, a);
}

function listWords(text: string): string[] {
  const plain = withoutColours(text).replace(VARYING, "");
  return plain.match(/\p{L}+(-\p{L}+)*/gu) ?? [];
}

/**
 * Whether an execution with `flag` that gave no usable output shows that the flag is unsupported.
 * `run` reruns the same case with the given extra flags, if any. It returns undefined if a job has
 * yet to do that.
 */
export async function answersAsWithoutFlag(
  run: (more: string) => Promise<Execution | undefined>,
  flag: string,
  execution: Execution,
): Promise<boolean> {
  if (isPlainRefusal(execution)) return true;
  if (hasTimedOut(execution)) return false;
  const [name = "", ...value] = flag.split(" ");
  const unknown = await run([UNKNOWN_FLAG, ...value].join(" "));
  if (unknown !== undefined && isSameAnswer(execution, name, unknown, flag)) return true;
  return execution.kind === "output" && isSameOutput(execution, await run(""));
}

/** Matches what varies between runs: thread ids, process ids and addresses. */
const VARYING = /\(\d+\)|==\d+==|0x[0-9a-f]+/g;

function describeAnswer(execution: Execution): string {
  if (execution.kind === "output") return "";
  const { ending, trouble } = execution;
  const reason = crashIn(trouble.stderr) === null ? "" : errorSummary(trouble.stderr);
  const end = ending ? describeProcessEnd(unwrapEnd(ending, trouble.stderr)) : trouble.kind;
  return `${end}: ${reason.replace(VARYING, "")}`;
}
