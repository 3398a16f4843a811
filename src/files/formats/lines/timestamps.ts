/** The `--ignore` name that masks timestamps in lines of text. */
export const TIMESTAMPS = "timestamps";

const MONTH =
  "(?:Jan(?:uary)?|Feb(?:ruary)?|Mar(?:ch)?|Apr(?:il)?|May|June?|July?|Aug(?:ust)?|Sep(?:t|tember)?|Oct(?:ober)?|(?:Nov|Dec)(?:ember)?)";
const DAY = String.raw`(?:[0-2]?\d|3[01])`;
const WEEKDAY =
  "(?:(?:Mon|Fri|Sun)(?:day)?|Tue(?:sday)?|Wed(?:nesday)?|Thu(?:rsday)?|Sat(?:urday)?),? ";
const BEFORE_TIME = "(?:,| at)? ";
/**
 * The date formats that may precede a time: ISO 8601 and Go, local forms, C's `%x`, Apache, mail
 * and HTTP, RFC 850, and those that begin with the month, such as syslog's.
 */
const DATES = [
  String.raw`\d{4}[-/.](?:0[1-9]|1[0-2])[-/.]${DAY}[T _]`,
  String.raw`${DAY}[-/.]${DAY}[-/.]\d{4},? `,
  String.raw`[0-3]\d/[0-3]\d/\d\d `,
  String.raw`\d\d/${MONTH}/\d{4}:`,
  String.raw`\d\d?[ -]${MONTH}[ -]\d{4}${BEFORE_TIME}`,
  String.raw`\d\d-${MONTH}-\d\d `,
  String.raw`${MONTH} [ \d]?\d(?: |,? (?:19|20)\d\d${BEFORE_TIME})`,
];
const TIME = String.raw`(?:[01]?\d|2[0-3]):[0-5]\d:(?:[0-5]\d|60)`;
/**
 * Fractional seconds. `,123` counts only before a space or `]`; elsewhere it may be a CSV column.
 */
const FRACTION = String.raw`(?:\.\d{1,9}|,\d{3}(?=[ \]]))?`;
/** Keeps a part after the time from being the start of data, such as `PM-123` or `2024.5`. */
const WORD_END = String.raw`(?![\w=\x80-\uffff]|[-+./]\w)`;
/** Newer Java, .NET and JavaScript print U+202F before AM or PM. `am` may also begin a sentence. */
const HALF_OF_DAY = String.raw`(?:(?: |\xe2[\x80€]\xaf)?(?:[AP]M|[ap]m(?! \w))${WORD_END})?`;

const OFFSET = String.raw`[+-](?:0\d|1[0-4]):?(?:00|30|45)`;
/** A list, because no pattern tells `CEST` from `TEST`. Words such as `WEST` are left out. */
const ZONE_NAME = "(?:UTC|GMT|(?:[ECMP]|AK|A[ECW]|NZ)[SD]T|[CE]ES?T|(?:[BHIJK]|SA)ST|HKT|SGT|MSK)";
/** Where a zone has no name, `date` and Go print its hours. */
const ZONE_NAME_OR_HOURS = String.raw`(?:${ZONE_NAME}|[+-][01]\d(?:30|45)?)`;
/** After a space, `+1000` may be data, unlike `+0100` and `+10:00`. */
const SPACED_OFFSET = String.raw`(?=[+-](?:0|\d\d:|\d{4}\]))${OFFSET}`;
/** The zones of ISO 8601 and Java, JavaScript, Go with its monotonic clock, and all others. */
const ZONES = [
  String.raw`(?:Z|${OFFSET})(?:\[(?:UTC|GMT|(?:Africa|America|Asia|Atlantic|Australia|Etc|Europe|Pacific)/[\w/+-]{1,40})\])?`,
  String.raw` GMT${OFFSET}(?: \([A-Z][A-Za-z .-]{1,40} Time\))?`,
  String.raw` ${OFFSET} ${ZONE_NAME_OR_HOURS}${WORD_END}(?: m=[+-]\d{1,12}\.\d{9})?`,
  ` (?:${SPACED_OFFSET}|${ZONE_NAME})${WORD_END}`,
];
const ZONE = `(?:${ZONES.join("|")})?`;

/**
 * `ctime`, `date`, Java and git print the year after the time. The weekday tells it from a number
 * after syslog's date.
 */
const YEAR_LAST = String.raw`${WEEKDAY}${MONTH} [ \d]?\d ${TIME}${FRACTION}${HALF_OF_DAY}(?: ${ZONE_NAME_OR_HOURS}| (?:GMT)?${OFFSET})? (?:19|20)\d\d(?: ${OFFSET})?${WORD_END}`;
/** A mail's date always has an offset, so even `+1000` is one. */
const MAIL = String.raw`${WEEKDAY}\d\d? ${MONTH} \d{4} ${TIME} ${OFFSET}${WORD_END}`;
const FORMS = [
  `(?=[A-Z])(?:${YEAR_LAST}|${MAIL})`,
  `(?:${WEEKDAY})?(?:${DATES.join("|")})${TIME}${FRACTION}${HALF_OF_DAY}${ZONE}`,
  String.raw`\d{8}T\d{6}(?:\.\d{1,9})?Z?`,
  String.raw`${TIME}(?:\.\d{1,9})?(?:Z|${HALF_OF_DAY})`,
];

/** An ANSI colour code ends in a letter, but still counts as a word boundary. */
export const AFTER_COLOUR = String.raw`(?<=\x1b\[[\d;]{0,32}m)`;
/** glog's date follows the level's letter. Its microseconds tell it from a code such as E1101. */
const GLOG = String.raw`(?<=(?:\b|${AFTER_COLOUR})[IWEF])(?:20\d\d)?(?:0[1-9]|1[0-2])[0-3]\d ${TIME}\.\d{6}`;
/** How a timestamp may begin: with an hour or a day, a year or glog's date, or a name. */
const FIRST_CHARACTERS = [
  String.raw`\d\d?(?::|[-/.]\d\d?[-/.]\d\d|[-/ ][A-Z])`,
  String.raw`\d{4}(?:[-/.]|(?:\d{4})?[T ]\d)`,
  "[ADFJMNOSTW][acehopru][bcdegilnprtuvy]",
];
/**
 * A cheap lookahead that every timestamp passes. It rejects most positions before the slower
 * lookbehind and alternatives.
 */
const BEGINNING = String.raw`(?=[\dA-Z])(?<!\d)(?=${FIRST_CHARACTERS.join("|")})`;
/**
 * A time of day with seconds, and an optional date. Doesn't match what may be data: a bare date, a
 * count of seconds, or part of a MAC address. Without a date, a comma or sign ends the match.
 */
export const TIMESTAMP = String.raw`${BEGINNING}(?:(?:(?<!\w|::|\b[\da-fA-F]{1,4}:)|${AFTER_COLOUR})(?:${FORMS.join("|")})|${GLOG})(?!\w|:[\da-fA-F]{2}\b)`;

const DATE = String.raw`\d{4}[-/.]\d\d?[-/.]${DAY}|(?:${DAY}|${MONTH})[-/. ](?:${DAY}|${MONTH}),?[-/. ](?:\d\d){1,2}`;
const DATE_OR_TIME = new RegExp(
  String.raw`^(?:${TIMESTAMP}|(?:${DATE})(?:[T ]\d\d?:\d\d${ZONE})?)$`,
);

/** Whether a text is only a timestamp, or a date with at most hours and minutes. */
export function isDateOrTime(text: string): boolean {
  // The large pattern takes milliseconds to compile, which most tokens don't need.
  return /\d[-/.:, T]/.test(text) && DATE_OR_TIME.test(text);
}
