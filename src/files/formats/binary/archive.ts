import { losslessText } from "../../../base/text/lossless_text.ts";
import { ordinal } from "../../../trees/path.ts";
import type { BinaryNodeTable } from "./node_table.ts";
import { CONTENT, type NodeType } from "./node_type.ts";

/**
 * Code shared by zip and tar. An archive is a record with the list of entries as its content,
 * followed by its own metadata.
 */

export const ARCHIVE: NodeType = { shape: "record", isScattered: true };
const ENTRIES: NodeType = { shape: "list", key: "name", isUnordered: true, hasEntries: true };
export const METADATA: NodeType = { isMetadata: true };
export const METADATA_TEXT: NodeType = { isMetadata: true, isText: true };

/** The cost of reading one entry in work units: a reader pauses after 250 entries. */
export const UNITS_PER_ENTRY = 80;

export class ArchiveBuilder {
  private readonly out: BinaryNodeTable;
  private readonly counts = new Map<string, number>();

  constructor(out: BinaryNodeTable) {
    this.out = out;
    out.open(ARCHIVE, 0);
    out.member(CONTENT).open(ENTRIES, 0);
  }

  /**
   * Opens an entry and returns its name. Duplicate names are numbered so that they pair in order:
   * on extraction, the last one wins.
   */
  open(type: NodeType, start: number, name: Uint8Array, style = ""): string {
    const text = losslessText(name);
    const count = (this.counts.get(text) ?? 0) + 1;
    this.counts.set(text, count);
    const value = count === 1 ? name : `${escapeText(name)} (${ordinal(count)})`;
    const repeat = count > 1 && { repeats: JSON.stringify(text) };
    this.out.open(type, start);
    this.out.member("name").value({ isText: true, style, ...repeat }, start, start, value);
    return text;
  }

  /**
   * Adds a metadata member unless it is empty. It gets an empty span, because its bytes may be
   * scattered.
   */
  addMetadata(name: string, at: number, value: string | Uint8Array, type = METADATA): void {
    if (value.length > 0) this.out.member(name).value(type, at, at, value);
  }
}

export function joinPhrases(all: readonly (string | false)[]): string {
  return all.filter(Boolean).join(", ");
}

/** Decodes text and escapes it as JSON does, without the quotes. */
export function escapeText(text: Uint8Array): string {
  return JSON.stringify(losslessText(text)).slice(1, -1);
}

/** Formats a file mode in octal: `0644`. */
export function modeText(mode: number | bigint): string {
  return mode.toString(8).padStart(4, "0");
}

/** Formats a Unix time as `2020-01-01 12:00:00.5 UTC`. `digits` is the fractional part. */
export function timeText(seconds: number | bigint, digits = ""): string {
  const fraction = digits.replace(/0+$/, "").replace(/^./, ".$&");
  if (seconds > MAX_DATE_SECONDS || seconds < -MAX_DATE_SECONDS) return `${seconds}${fraction} s`;
  const days = Math.floor(Number(seconds) / DAY);
  const rest = Number(seconds) - DAY * days;
  const clock = [rest / 3600, (rest / 60) % 60, rest % 60].map(twoDigits).join(":");
  return `${dateText(days)} ${clock}${fraction} UTC`;
}

const DAY = 86_400;
/** About 30,000 years. Larger times are shown in seconds. */
const MAX_DATE_SECONDS = 1e12;

/** The Gregorian date `days` days after 1970-01-01. */
function dateText(days: number): string {
  // Count years from March, so that the leap day comes last.
  const since = days + 719_468;
  const startOf = (year: number) =>
    365 * year + Math.floor(year / 4) - Math.floor(year / 100) + Math.floor(year / 400);
  const guess = Math.floor((400 * since) / startOf(400)) + 1;
  const year = [guess, guess - 1].find((candidate) => startOf(candidate) <= since) ?? guess - 2;
  // From March on, each five months have 153 days.
  const month = Math.floor((5 * (since - startOf(year)) + 2) / 153);
  const day = since - startOf(year) - Math.floor((153 * month + 2) / 5) + 1;
  return `${month < 10 ? year : year + 1}-${twoDigits(((month + 2) % 12) + 1)}-${twoDigits(day)}`;
}

export function twoDigits(number: number): string {
  return String(Math.floor(number)).padStart(2, "0");
}
