import { describeFileName } from "../../base/text/sent_instead.ts";
import { isIntegerType } from "../../dumps/layout/numbers.ts";
import { ascii } from "../../dumps/layout/value.ts";
import type { DivergenceSite, RunbookRow } from "../lab.ts";

/**
 * The runbook rows that precede each lab's own. They detect submissions that aren't dumps,
 * truncated dumps and reversed byte order.
 */

export const BYTE_ORDER_ROW = "byte-order";
const NOT_A_DUMP = "not-a-dump";
const SENT_PREFIX = "sent-";

export function isNotADumpRow(id: string): boolean {
  return id === NOT_A_DUMP || id.startsWith(SENT_PREFIX);
}

/** Builds a row that recognises a submission that isn't a dump by its first bytes. */
function notADump(what: string, where: string, culprit: string, pattern: RegExp): RunbookRow {
  return {
    id: SENT_PREFIX + what,
    where,
    culprit,
    source: "assay",
    matches: ({ head }) => head.length > 0 && pattern.test(beginningOf(head)),
  };
}

/** Decodes the first bytes for matching. Strips the zeros and BOM of PowerShell's UTF-16. */
function beginningOf(head: Uint8Array): string {
  const isMarked = (head[0] === 0xff && head[1] === 0xfe) || (head[0] === 0xfe && head[1] === 0xff);
  const rest = isMarked ? head.subarray(2) : head;
  const isWide = (rest[0] === 0) !== (rest[1] === 0);
  return ascii(isWide ? rest.filter((byte) => byte !== 0) : head);
}

/** Whether an integer has the expected bytes in reverse order. */
function isReversed({ type, expected, actual }: DivergenceSite): boolean {
  if (type === null || !isIntegerType(type) || !type.endsWith("le")) return false;
  return (
    expected.length === actual.length &&
    expected.every((byte, i) => byte === actual[actual.length - 1 - i])
  );
}

/** Whether at least half of the field's bytes are correct. */
function isMisspelt({ expected, actual }: DivergenceSite): boolean {
  const agreeing = expected.filter((byte, i) => byte === actual[i]).length;
  return agreeing * 2 >= expected.length;
}

/** Whether the magic starts a later line, after some other output. */
function hasLineBeforeMagic({ kind, head, expected }: DivergenceSite): boolean {
  return kind === "magic" && ascii(head).includes(`\\x0a${ascii(expected)}`);
}

/** Whether only a line ending follows the expected dump. */
export function endsWithNewline(place: DivergenceSite): boolean {
  const extra = place.actual_size_bytes - place.expected_size_bytes;
  return extra <= 2 && place.actual.every((byte) => byte === 0x0a || byte === 0x0d);
}

export const EXTRA_BYTES =
  "Extra data follows the dump, such as a message, a second dump or a field that isn't in the layout.";

export const sharedRows: readonly RunbookRow[] = [
  {
    id: "empty",
    where: "the submission is empty",
    culprit:
      "Nothing was sent. Check that the file exists and isn't empty, and that the program prints to stdout and leaves no unflushed buffer.",
    source: "assay",
    matches: ({ is_truncated, actual_size_bytes }) => is_truncated && actual_size_bytes === 0,
  },
  {
    id: "ends-early",
    where: "the dump ends too early but is correct up to there",
    culprit:
      "The output was truncated. Check for an unflushed buffer, a partial write, a crash, or curl -d, which strips bytes (use --data-binary).",
    source: "assay",
    matches: ({ is_truncated }) => is_truncated,
  },
  {
    id: `${SENT_PREFIX}text-first`,
    where: "text before the magic",
    culprit: "The program printed text before the dump. Print messages to stderr.",
    source: "assay",
    matches: hasLineBeforeMagic,
  },
  notADump(
    "hash",
    "the submission is a hash",
    "Programs print the hash by default. Pass --dump to get the dump, or check the hash with assay verify --sha256 or by posting it as JSON.",
    /^(sha256=)?[0-9a-fA-F]{64}( .*|\\x0a|\\x0d\\x0a)?$/,
  ),
  notADump(
    "digests",
    "the submission is a list of digests",
    "This looks like --digests output. Send it to POST /v1/labs/LAB/digests/verify, or use assay explain, which runs the program itself.",
    /^[0-9]+ [0-9a-fA-F]{64}/,
  ),
  notADump(
    "events",
    "the submission is an event log",
    "This looks like --events output. Send it to POST /v1/labs/LAB/events/verify, or use assay explain, which runs the program itself.",
    /^\{"kind":/,
  ),
  notADump(
    "numbers",
    "the submission is a list of numbers",
    "This looks like a printed byte array. Send the raw bytes.",
    /^\[((\\x0a|\\x0d|[ ,])*(0x)?[0-9a-fA-F]{1,3}[ ,]){8}/,
  ),
  notADump(
    "json",
    "the submission is JSON",
    "This looks like JSON. Send a hash with Content-Type: application/json, and a dump as raw bytes.",
    /^(\\x0a|\\x0d|\\x09| )*[{[]/,
  ),
  notADump(
    "gzip",
    "the submission is compressed",
    "This looks like gzip. Send it with Content-Encoding: gzip, or decompress it first.",
    /^\\x1f\\x8b/,
  ),
  notADump(
    "hex-listing",
    "the submission is a hex dump",
    "This looks like xxd or hexdump output. Send the raw bytes.",
    /^0{7,8}:? /,
  ),
  notADump(
    "hex-text",
    "the submission is hex text",
    "The dump is written as hex digits. Send the raw bytes.",
    /^([0-9a-fA-F]{2}( |\\x0d|\\x0a)*){32,}[0-9a-fA-F]?$/,
  ),
  {
    id: BYTE_ORDER_ROW,
    where: "an integer with its bytes in reverse order",
    culprit: "This integer must be little-endian.",
    source: "assay",
    matches: isReversed,
  },
  {
    id: "zeroed-magic",
    where: "bytes of the magic are 00",
    culprit:
      "The dump begins with 00 instead of the magic, so it is damaged or its header was never written.",
    source: "assay",
    matches: ({ kind, kinds: all, expected, actual }) =>
      kind === "magic" &&
      all?.length === 1 &&
      actual[0] === 0 &&
      expected.every((byte, i) => actual[i] === 0 || actual[i] === byte),
  },
  {
    id: NOT_A_DUMP,
    where: "the first bytes aren't the magic",
    culprit:
      "This isn't a dump for this lab. Check the file name and the program that wrote the file.",
    source: "assay",
    matches: (place) => place.kind === "magic" && !isMisspelt(place),
    culpritAt: ({ head }) => describeFileName(head),
  },
];
