/** The `--ignore` name that masks timestamps in lines of text. */
export const TIMESTAMPS = "timestamps";

const MONTH = "(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)";
const DAY = String.raw`(?:[0-2]?\d|3[01])`;
const WEEKDAY = "(?:(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun),? )?";
/**
 * The date formats that may precede a time: ISO 8601 and Go, local forms, Apache, mail and HTTP,
 * syslog.
 */
const DATES = [
  String.raw`\d{4}[-/.](?:0[1-9]|1[0-2])[-/.]${DAY}[T _]`,
  String.raw`${DAY}[-/.]${DAY}[-/.]\d{4},? `,
  String.raw`\d\d/${MONTH}/\d{4}:`,
  String.raw`${WEEKDAY}\d\d?[ -]${MONTH}[ -]\d{4} `,
  String.raw`${WEEKDAY}${MONTH} [ \d]?\d `,
];
/**
 * Fractional seconds. `,123` counts only before a space or `]`; elsewhere it may be a CSV column.
 */
const FRACTION = String.raw`(?:\.\d{1,9}|,\d{3}(?=[ \]]))?`;
const OFFSET = String.raw`[+-](?:0\d|1[0-4]):?(?:00|30|45)`;
/**
 * After a space, a signed number may be data, so it only counts as a zone before a closing bracket.
 */
const ZONE = String.raw`(?:Z|${OFFSET}| ${OFFSET}(?=\]))?`;
const TIME = String.raw`(?:[01]?\d|2[0-3]):[0-5]\d:(?:[0-5]\d|60)`;
/**
 * A cheap lookahead that every timestamp passes. It rejects most positions before the slower
 * lookbehind and alternatives.
 */
const BEGINNING = String.raw`(?=[\dA-Z])(?<!\d)(?=\d{1,8}[-/.:T]|\d\d? [A-Z]|[A-Z][a-z]{2}[ ,])`;
/** An ANSI colour code ends in a letter, but still counts as a word boundary. */
export const AFTER_COLOUR = String.raw`(?<=\x1b\[[\d;]{0,32}m)`;
/**
 * A time of day with seconds, and an optional date. Doesn't match what may be data: a bare date, a
 * count of seconds, or part of a MAC address. Without a date, a comma or sign ends the match.
 */
export const TIMESTAMP = String.raw`${BEGINNING}(?:(?<!\w|::|\b[\da-fA-F]{1,4}:)|${AFTER_COLOUR})(?:(?:${DATES.join("|")})${TIME}${FRACTION}${ZONE}|\d{8}T\d{6}(?:\.\d{1,9})?Z?|${TIME}(?:\.\d{1,9})?Z?)(?!\w|:[\da-fA-F]{2}\b)`;
