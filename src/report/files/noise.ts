import type { FilesFindings } from "../../files/files_findings.ts";
import { FORMS } from "../../files/json_forms.ts";
import type { JsonDifference } from "../../files/json_places.ts";
import { wordsIn } from "../../text/line_mask.ts";
import { TIMESTAMP, TIMESTAMPS } from "../../text/timestamps.ts";
import { ignorableNames } from "./json_words.ts";
import { partsInWords } from "./text_words.ts";

/** A difference that two right runs are likely to have too. */
export interface Noise {
  /** Its name for --ignore. */
  readonly name: string;
  /** The only file that has this member of JSON. */
  readonly only_in?: "A" | "B";
}

/** The noise in two texts. The page leaves it out if something else differs too. */
export function noiseIn({ text, expected, actual }: FilesFindings): Noise[] {
  if (text === null || text.utf16 !== null) return [];
  const { json, lines } = text;
  if (json === null) {
    // A value that is right at first and goes wrong later is more likely the bug.
    const isNoise = (name: string) =>
      name === TIMESTAMPS || firstWord(expected.bytes, name) !== firstWord(actual.bytes, name);
    const names = lines?.varying?.lines ? lines.varying.grouped : [];
    return names.filter(isNoise).map((name) => ({ name }));
  }
  const found = ignorableNames(json).flatMap((name, i) => {
    const noise = name === null ? null : noiseOfJson(json.differences[i] as JsonDifference, name);
    return noise === null ? [] : [[name, noise] as const];
  });
  return [...new Map(found).values()];
}

/** The first `name=value` is looked for in this many bytes. */
const HEAD = 64 << 10;

function firstWord(bytes: Uint8Array, name: string): string | undefined {
  const lines = new TextDecoder().decode(bytes.subarray(0, HEAD)).split("\n");
  return lines.map((line) => wordsIn(line).get(name)).find((word) => word !== undefined);
}

const IS_TIME = new RegExp(`^"${TIMESTAMP}"$`);
/** Loggers' usual names for a time or a process id. Their values may be plain numbers. */
const LOGGED = /^line\[\]\.(?:ts|time|timestamp|pid)$/;
/** A member must be missing from at least this many lines to count as another format. */
const FEWEST_LINES = 5;

function noiseOfJson(difference: JsonDifference, name: string): Noise | null {
  const { what, kind, expected, actual, places, elements } = difference;
  if (what in FORMS) return { name };
  // A time that differs in only some elements may be the bug.
  if (kind.includes("[]") && places !== elements) return null;
  if (expected !== null && actual !== null) {
    return LOGGED.test(kind) || (IS_TIME.test(expected) && IS_TIME.test(actual)) ? { name } : null;
  }
  const isFormat = kind.startsWith("line[].") && places >= FEWEST_LINES;
  return isFormat ? { name, only_in: actual === null ? "A" : "B" } : null;
}

/** Says what the page has left out. */
export function noiseInWords(noise: readonly Noise[]): string {
  const parts = noise.map(({ name, only_in }) =>
    only_in === undefined ? partsInWords([name]) : `${name} (only in ${only_in})`,
  );
  return `Also different, but left out: ${parts.join(", ")}.`;
}
