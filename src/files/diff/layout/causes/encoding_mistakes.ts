/**
 * Looks for a single encoding mistake that turns the expected dump into the actual one.
 *
 * The difference in size suggests guesses: a number's width, a NUL after strings, or C struct
 * padding. One walk over the expected dump applies all guesses field by field, and drops each as
 * soon as its bytes differ from the actual dump. A guess that survives to the end is the cause.
 * Byte order keeps the size, so it is checked separately.
 */

import { areEqual } from "../../../../base/bytes.ts";
import { type Work, YieldCounter } from "../../../../base/work.ts";
import { UNITS_PER_FIELD } from "../../../../dumps/layout/field_source.ts";
import { DumpParseError } from "../../../formats/kaitai/expressions/dump_expressions.ts";
import type { FieldKind } from "../../../formats/kaitai/layout/field_kinds.ts";
import type { ParsedDump } from "../../../formats/kaitai/walk/parsed_dump.ts";
import type { ParsedField } from "../../../formats/kaitai/walk/parsed_field.ts";
import { DumpWalk } from "../../../formats/kaitai/walk/walk_dump.ts";
import { countTypes } from "./counted_types.ts";
import type { FilesCause } from "./files_cause.ts";
import { GuessChecker } from "./guess.ts";
import { candidateWidths, guessWidth } from "./guess_numbers.ts";
import { guessPadding } from "./guess_padding.ts";
import { guessTextEnds } from "./guess_text_ends.ts";

export function* findEncodingMistake(
  fields: ParsedDump,
  actual: Uint8Array,
): Work<FilesCause | null> {
  const { dump: expected, kinds } = fields;
  const counter = new YieldCounter();
  const more = actual.length - expected.length;
  const types = countTypes(fields);
  const holders = [...new Set(types.map(({ within }) => within))];
  const guesses = [
    ...candidateWidths(types, more).map(guessWidth),
    ...guessTextEnds(types, more),
    // Don't guess padding if any elements were skipped as equal: padding would have shifted them.
    ...(more > 0 && fields.skipped.length === 0 ? guessPadding(holders, kinds.layout.names) : []),
  ].map((guess) => new GuessChecker(guess, expected, actual));
  const keep = (fits: (guess: GuessChecker) => boolean): void => {
    let remaining = 0;
    for (const guess of guesses) if (fits(guess)) guesses[remaining++] = guess;
    guesses.length = remaining;
  };
  const walk = new DumpWalk(kinds.layout, expected);
  let [done, row] = [0, 0];
  try {
    while (guesses.length > 0 && walk.next()) {
      if (counter.shouldYieldAfter(UNITS_PER_FIELD)) yield;
      const { parsedField } = walk;
      const { start, end } = parsedField;
      if (done < start) keep((guess) => guess.matchBytes(done, start));
      // A bit field may start in the previous field's last byte.
      const from = Math.max(done, start);
      while (row < fields.size - 1 && isBefore(fields, row, parsedField)) row++;
      const isIgnored = parsedField.type.kind !== "bits" && fields.kind(row).ignored !== null;
      keep((guess) => guess.matchField(parsedField, from, isIgnored));
      done = Math.max(done, end);
    }
  } catch (error) {
    if (!(error instanceof DumpParseError)) throw error;
  }
  keep((guess) => guess.matchBytes(done, expected.length));
  return guesses.map((guess) => guess.cause()).find((cause) => cause !== null) ?? null;
}

/**
 * Whether a row comes before the one that has this field. Empty fields share their offset with the
 * next one.
 */
function isBefore(fields: ParsedDump, row: number, { field, start }: ParsedField): boolean {
  const kind = fields.kind(row);
  if (kind.leaf === null) return true;
  return (
    fields.start(row + 1) <= 8 * start && (kind.field !== field || fields.start(row) < 8 * start)
  );
}

/**
 * The fields (`units[].hp`) that `actual` writes in the opposite byte order; null unless that
 * explains every mismatch.
 */
export function* findByteOrder(
  expectedFields: ParsedDump,
  actual: Uint8Array,
): Work<string[] | null> {
  if (expectedFields.dump.length !== actual.length) return null;
  const counter = new YieldCounter();
  const reversed = new Set<FieldKind>();
  const actualFields = expectedFields.in(actual);
  // The first pass finds the reversed field kinds. The second checks that every field of those
  // kinds is reversed.
  for (const isFirst of [true, false]) {
    for (let at = 0; at < expectedFields.size; at++) {
      if (counter.shouldYieldAfter(UNITS_PER_FIELD)) yield;
      const kind = expectedFields.kind(at);
      if (kind.leaf === null || kind.ignored !== null || kind.isSkipped) continue;
      const [start, end] = [
        expectedFields.start(at) >>> 3,
        (expectedFields.start(at + 1) + 7) >>> 3,
      ];
      let same = start;
      while (same < end && expectedFields.dump[same] === actual[same]) same++;
      if (same === end && (isFirst || !reversed.has(kind))) continue;
      // Unused bits share their byte with a bit field, which may be ignored.
      if (kind.isUnused && expectedFields.shown(at) === actualFields.shown(at)) continue;
      const [expectedBytes, actualBytes] = [
        expectedFields.dump.subarray(start, end),
        actual.subarray(start, end),
      ];
      const isNumber = /^[usf][248][lb]e$/.test(kind.leaf.label ?? "");
      if (!isNumber || !areEqual(Uint8Array.from(expectedBytes).reverse(), actualBytes))
        return null;
      reversed.add(kind);
    }
  }
  return reversed.size === 0 ? null : [...reversed].map(({ path }) => path);
}
