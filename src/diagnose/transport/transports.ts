import { areEqual, concatenated } from "../../base/bytes.ts";
import { releaseLarge } from "../../base/memory.ts";
import { replaceInvalidBytes, replaceInvalidSequences, utf8Bytes } from "../../base/utf8_bytes.ts";
import type { Lab } from "../../labs/lab.ts";
import { type Bug, type BugDefinition, toCatalogueEntry } from "../../labs/parts/bug.ts";
import { CORRUPTION_BUGS, defineDetectedBug, POWERSHELL } from "./corruption_bugs.ts";

/** Corrupts a correct dump as a transport bug would. */
type DumpTransform = (dump: Uint8Array) => Uint8Array;

function followedBy(dump: Uint8Array, tail: string): Uint8Array {
  return concatenated([dump, utf8Bytes(tail)]);
}

/**
 * Replaces each 0A with 0D 0A. Optimised, because it runs on every suspected dump, and some are 200
 * kB.
 */
function withCarriageReturns(dump: Uint8Array): Uint8Array {
  let newlines = 0;
  for (let i = 0; i < dump.length; i++) if (dump[i] === NEWLINE) newlines++;
  const result = new Uint8Array(dump.length + newlines);
  let length = 0;
  for (let i = 0; i < dump.length; i++) {
    const byte = dump[i] as number;
    if (byte === NEWLINE) result[length++] = CARRIAGE_RETURN;
    result[length++] = byte;
  }
  return result;
}

/** A dump as hex text. Every line ends with a newline, including the last. */
function hexLines(dump: Uint8Array, bytesPerLine: number): Uint8Array {
  const lines = Math.ceil(dump.length / bytesPerLine);
  const result = new Uint8Array(2 * dump.length + lines);
  let length = 0;
  for (let i = 0; i < dump.length; i++) {
    const byte = dump[i] as number;
    result[length++] = HEX_DIGITS[byte >> 4] as number;
    result[length++] = HEX_DIGITS[byte & 15] as number;
    if ((i + 1) % bytesPerLine === 0 || i + 1 === dump.length) result[length++] = NEWLINE;
  }
  return result;
}

/** A dump as hex text without newlines. */
function hexText(dump: Uint8Array): Uint8Array {
  return hexLines(dump, dump.length).subarray(0, 2 * dump.length);
}

const NEWLINE = 0x0a;
const CARRIAGE_RETURN = 0x0d;
const HEX_DIGITS = utf8Bytes("0123456789abcdef");

/** Bugs that corrupt a dump in transit. Each variant is a function that applies the damage. */
const TRANSFORM_BUGS: readonly BugDefinition<DumpTransform>[] = [
  {
    id: "trailing-newline",
    title: "A newline after the dump",
    description: "One \\n follows the dump.",
    effect: "One byte too many at the end.",
    cause: "println, echo, console.log or print instead of writing raw bytes.",
    runbook: "end",
    fix: "Write the raw bytes, without a newline.",
    variants: [(dump) => followedBy(dump, "\n")],
  },
  {
    id: "trailing-crlf",
    title: "A carriage return and a newline after the dump",
    description: "\\r\\n follows the dump.",
    effect: "Two bytes too many at the end.",
    cause: "The dump was printed as a line of text on Windows.",
    runbook: "end",
    fix: "Write only the raw bytes, in binary mode.",
    variants: [(dump) => followedBy(dump, "\r\n")],
  },
  {
    id: "hex-text",
    title: "The dump as hex text",
    description: "The dump is written as lower-case hex text, with or without newlines.",
    effect: "Twice as many bytes, all of them hex digits.",
    cause: "The program printed its human-readable output.",
    runbook: "sent-hex-text",
    fix: "Write the raw bytes.",
    variants: [
      hexText,
      (dump) => followedBy(hexText(dump), "\n"),
      // The format of xxd -p.
      (dump) => hexLines(dump, 30),
    ],
  },
  {
    id: "utf8-replaced",
    title: "The dump was decoded as text",
    description: "Every byte that is not valid UTF-8 became EF BF BD.",
    effect: "Bytes above 0x7F become three bytes; small dumps may have none.",
    cause:
      "A dump decoded as text: String.from_utf8_lossy, Buffer.toString(), decode(errors='replace').",
    runbook: null,
    fix: "Keep the dump as bytes; never convert it to a string.",
    variants: [replaceInvalidBytes, replaceInvalidSequences],
  },
  {
    id: "newline-translated",
    title: "Newlines were translated",
    description: "Every 0A became 0D 0A.",
    effect: "One extra byte for every 0A, as in a count or counter of 10.",
    cause:
      "A file opened in text mode on Windows, a terminal, or a checkout that converts newlines.",
    runbook: null,
    fix: 'Run docker and ssh without -t, because a terminal translates newlines. On Windows, open the file in binary mode ("wb", std::ios::binary), or call _setmode(_fileno(stdout), _O_BINARY). In FormData, append a Blob.',
    variants: [withCarriageReturns],
  },
];

/**
 * Returns the bytes that a buggy program hashes instead of the dump. These bugs only apply to a
 * submitted hash.
 */
type HashInput = (dump: Uint8Array, sha256: Uint8Array) => Uint8Array;

const HASHING_BUGS: readonly BugDefinition<HashInput>[] = [
  {
    id: "hash-of-hex",
    title: "The hash of the hex text",
    description: "The dump's hex text was hashed instead of its bytes.",
    effect: "The hash differs on every scenario.",
    cause: "The dump was hashed as hex text: ./program --dump | xxd -p | sha256sum.",
    runbook: null,
    fix: "Hash the raw bytes.",
    variants: [hexText, (dump) => followedBy(hexText(dump), "\n")],
  },
  {
    id: "hash-with-newline",
    title: "The hash of the dump and a newline",
    description: "The dump was hashed with a trailing newline.",
    effect: "The hash differs on every scenario.",
    cause: "echo or println between the program and sha256sum.",
    runbook: null,
    fix: "Hash only the dump.",
    variants: [(dump) => followedBy(dump, "\n")],
  },
  {
    id: "hash-of-hash",
    title: "The hash of the hash",
    description: "The dump's hash was hashed again, as 32 bytes or as hex text.",
    effect: "The hash differs on every scenario.",
    cause: "The program already prints the hash, and its output was hashed again.",
    runbook: null,
    fix: "Send what the program prints, or hash what it writes with --dump.",
    variants: [
      (_, sha256) => sha256,
      (_, sha256) => hexText(sha256),
      (_, sha256) => followedBy(hexText(sha256), "\n"),
    ],
  },
];

export const TRUNCATED = defineDetectedBug({
  id: "truncated",
  title: "The dump was cut off",
  description: "The dump is correct as far as it goes, but its end is missing.",
  effect: "The bytes match, but the dump ends early.",
  cause:
    "A buffer not flushed before exit, a full disk or pipe, a crash, or curl -d, which strips bytes.",
  runbook: "ends-early",
  fix: "Flush and close the output, and check for errors. Make sure the whole file was copied.",
});

export const EMPTY = defineDetectedBug({
  id: "empty",
  title: "Nothing was submitted",
  description: "The submission has 0 bytes.",
  effect: "There is nothing to compare.",
  cause: "The file is missing or empty, or the program printed nothing to stdout.",
  runbook: "empty",
  fix: "Check for an unflushed buffer, and check the program's exit code and the file's path.",
});

export const WRONG_SCENARIO = defineDetectedBug({
  id: "wrong-scenario",
  title: "The dump of another scenario",
  description: "The submission is the expected dump of another scenario of this lab.",
  effect: "The dump is correct for a different scenario.",
  cause: "Mixed-up files, an ignored flag, or a default that overrides a flag's value.",
  runbook: null,
  fix: "Run the program with this scenario's flags, and check that it reads all of them.",
});

export const WRONG_STEP = defineDetectedBug({
  id: "wrong-step",
  title: "The state after another step",
  description: "The submission is this scenario's expected dump after a different step.",
  effect: "The run is correct, but ends too early or too late.",
  cause: "An off-by-one in the loop, or a dump taken before the last step.",
  runbook: null,
  fix: "Steps count from 0; dump the state after the step has finished.",
});

export const WRONG_LAB = defineDetectedBug({
  id: "wrong-lab",
  title: "The dump of another lab",
  description: "The submission is the expected dump of another lab.",
  effect: "The magic differs.",
  cause: "Mixed-up files, or the wrong URL.",
  runbook: "magic",
  fix: "Select the dump's lab with --lab or in the URL.",
});

/** Whether a bug changes a dump's bytes in transit or for hashing. Others mix up whole dumps. */
export function altersBytes(bug: Bug): boolean {
  return bug.kind === "transport" && ![WRONG_SCENARIO, WRONG_STEP, WRONG_LAB].includes(bug);
}

const transformBugs = TRANSFORM_BUGS.map((bug) => ({
  bug: toCatalogueEntry("transport", bug),
  ...bug,
}));
const hashingBugs = HASHING_BUGS.map((bug) => ({
  bug: toCatalogueEntry("transport", bug),
  ...bug,
}));

export const HEX_TEXT = transformBugs.find(({ id }) => id === "hex-text")?.bug as Bug;

/** Every transport bug, in the order of the catalogue. */
export const TRANSPORT_BUGS: readonly Bug[] = [
  ...transformBugs.map(({ bug }) => bug),
  ...CORRUPTION_BUGS,
  TRUNCATED,
  EMPTY,
  WRONG_SCENARIO,
  WRONG_STEP,
  WRONG_LAB,
  ...hashingBugs.map(({ bug }) => bug),
];

/** A transport bug inside a program: it changes the dump before it is printed or hashed. */
export interface TransportBug {
  readonly id: string;
  readonly bug: Bug;
  readonly corrupt: (dump: Uint8Array) => Uint8Array;
  /** Whether the bug also affects the digest of every step, and not only the final dump. */
  readonly affectsDigests: boolean;
}

/** All transport bugs that can occur inside a program. The id includes the variant. */
export const PROGRAM_TRANSPORT_BUGS: readonly TransportBug[] = transformBugs.flatMap(
  ({ bug, variants }) =>
    variants.flatMap((corrupt, variant) =>
      [false, true].map((affectsDigests) => ({
        id: `${bug.id}/${variant}${affectsDigests ? "/states" : ""}`,
        bug,
        corrupt,
        affectsDigests,
      })),
    ),
);

/** A transport bug and the bytes into which it turns a dump. */
export interface CorruptedDump {
  readonly bug: Bug;
  readonly bytes: Uint8Array;
}

/**
 * Yields the dump as PowerShell 7 writes it on a UTF-8 console, on Windows and elsewhere: line ends
 * are converted, and one is appended. Skips results that differ only by the appended line end,
 * because another bug covers them.
 */
function* printLikePowerShell7(dump: Uint8Array): Generator<Uint8Array> {
  const text = new TextDecoder("utf-8", { fatal: false, ignoreBOM: true }).decode(dump);
  for (const end of ["\r\n", "\n"]) {
    const lines = text.replace(/\r\n|\n|\r/g, end);
    if (!lines.endsWith(end) && !areEqual(utf8Bytes(lines), dump)) yield utf8Bytes(lines + end);
  }
}

/**
 * Applies each transport bug to the dump, and yields the results that differ from it. `bytes` are
 * valid only until the next iteration.
 */
export function* applyTransportBugs(dump: Uint8Array): Generator<CorruptedDump> {
  for (const bytes of printLikePowerShell7(dump)) yield { bug: POWERSHELL, bytes };
  for (const { bug, variants } of transformBugs) {
    for (const variant of variants) {
      const bytes = variant(dump);
      if (!areEqual(bytes, dump)) yield { bug, bytes };
      if (bytes !== dump) releaseLarge(bytes);
    }
  }
}

/** Yields the bytes that each hashing bug would hash instead of the dump. */
export function* applyHashingBugs(dump: Uint8Array, sha256: Uint8Array): Generator<CorruptedDump> {
  for (const { bug, variants } of hashingBugs) {
    for (const variant of variants) yield { bug, bytes: variant(dump, sha256) };
  }
}

/** All known bugs of a lab, including transport bugs, in the order in which they are shown. */
export function catalogueOf({ bugs }: Lab): readonly Bug[] {
  return [...bugs, ...TRANSPORT_BUGS];
}
