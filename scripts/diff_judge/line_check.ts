import type { Difference } from "../../src/trees/difference.ts";
import { type FalseStatement, runAssay, StatementChecker } from "./assay_output.ts";
import type { Choices } from "./choices.ts";
import { readFirstLine } from "./first_line.ts";

export interface TextPair {
  readonly texts: readonly [expected: string, actual: string];
  readonly encodings: readonly [Encoding, Encoding];
  readonly ignored: readonly string[];
}

const ENCODINGS = ["UTF-8", "UTF-8 with a mark", "UTF-16"] as const;
type Encoding = (typeof ENCODINGS)[number];

const LINES = [
  ...["", "tick 1", "tick 2", "ship 7 hp 12", "ship 8 hp 12", "Zoë", "  ship 9", "end"],
  ...["\x1b[32mok\x1b[0m", "\x1b[31mok\x1b[0m", "10:00:01 up", "10:00:02 up", "10:00:02 down"],
];

export function makeTexts(choices: Choices): TextPair {
  const lines = makeLines(choices);
  choices.part();
  const actual = choices.rarely(8) ? textOf(lines) : changedText(choices, lines);
  const encoding = choices.rarely(3) ? choices.pick(ENCODINGS) : "UTF-8";
  return {
    texts: [textOf(lines), actual],
    encodings: [encoding, choices.rarely(6) ? choices.pick(ENCODINGS) : encoding],
    ignored: ["line ends", "timestamps", "text encoding"].filter(() => choices.rarely(4)),
  };
}

function encodeText(text: string, encoding: Encoding): Uint8Array {
  const marked = encoding === "UTF-8" ? text : `\ufeff${text}`;
  return new Uint8Array(Buffer.from(marked, encoding === "UTF-16" ? "utf16le" : "utf8"));
}

function makeLines(choices: Choices): string[] {
  return choices.list(12, (i) => (choices.rarely(3) ? `line ${i}` : choices.pick(LINES)));
}

/** Joins the lines after a few random changes: edited lines, other line endings, or truncation. */
function changedText(choices: Choices, lines: readonly string[]): string {
  const changed = [...lines];
  let [end, last] = ["\n", "\n"];
  let damage: ((text: string) => string) | null = null;
  for (let changes = 1 + choices.below(3); changes > 0; changes--) {
    choices.changes++;
    const place = choices.below(changed.length + 1);
    const line = choices.pick([...LINES, "tick 3", "ship 7 hp 13"]);
    switch (choices.below(9)) {
      case 1:
        changed.splice(place, 0, line);
        break;
      case 2:
        changed.splice(place, 1 + choices.below(2));
        break;
      case 3:
        changed.splice(choices.below(changed.length + 1), 0, ...changed.splice(place, 1));
        break;
      case 4:
        changed.reverse();
        break;
      case 5:
        changed.sort();
        break;
      case 6:
        end = "\r\n";
        last = choices.pick(["\r\n", "\n", ""]);
        break;
      case 7:
        last = choices.pick(["", "\n\n"]);
        break;
      case 8: {
        const cut = choices.below(40);
        // Don't cut right after an ESC: a file with half a colour code doesn't count as text.
        damage = (text) => text.slice(0, text[cut - 1] === "\x1b" ? cut - 1 : cut);
        break;
      }
      default:
        if (place < changed.length) changed[place] = line;
    }
  }
  const text = textOf(changed, end, last);
  return damage === null ? text : damage(text);
}

function textOf(lines: readonly string[], end = "\n", last = end): string {
  return lines.length === 0 ? "" : lines.join(end) + last;
}

/** A line's text, its line ending, and its byte offset in UTF-8. */
interface Line {
  readonly text: string;
  readonly end: string;
  readonly start: number;
}

function linesIn(text: string): Line[] {
  return Array.from(text.matchAll(/[^\n]*\n|[^\n]+$/g), ({ 0: line, index }) => {
    const end = /\r?\n$/.exec(line)?.[0] ?? "";
    const start = Buffer.byteLength(text.slice(0, index));
    return { text: line.slice(0, line.length - end.length), end, start };
  });
}

type Lines = readonly [expected: readonly Line[], actual: readonly Line[]];

const maskTimes = (text = "") => text.replaceAll(/\d\d:\d\d:\d\d/g, "@");

/** Compares two texts, and checks the findings against their lines. */
export async function checkText({
  texts,
  encodings,
  ignored,
}: TextPair): Promise<FalseStatement[]> {
  const files = [encodeText(texts[0], encodings[0]), encodeText(texts[1], encodings[1])] as const;
  const { findings, report, line } = await runAssay(files, null, ignored);
  const lines = texts.map(linesIn) as [Line[], Line[]];
  const comparedText = (textLine?: Line) =>
    textLine &&
    (ignored.includes("timestamps") ? maskTimes(textLine.text) : textLine.text) +
      (ignored.includes("line ends") ? "" : textLine.end);
  const at = lines[0].findIndex(
    (textLine, i) => comparedText(textLine) !== comparedText(lines[1][i]),
  );
  const first = at < 0 ? lines[0].length : at;
  const [expected, actual] = lines.map((all) => JSON.stringify(all[first]?.text ?? null));
  const checker = new StatementChecker(
    line,
    `line ${first + 1} is ${actual}, expected ${expected}`,
  );
  const isSavedAlike = encodings[0] === encodings[1] || ignored.includes("text encoding");
  const isSame = isSavedAlike && at < 0 && lines[0].length === lines[1].length;
  checker.check("verdict", isSame === (report.verdict === "match"));
  if (report.verdict === "match") return checker.wrong;
  checker.check("read as text", findings.text?.format === "text");
  if (findings.text === null) return checker.wrong;
  const { differences, total } = findings.text.diff;
  for (const difference of differences) {
    checker.check(`line ${difference.what}`, isDifferenceTrue(difference, lines), difference);
  }
  if (total === differences.length) {
    checker.check("lines that nothing is said about", areRestSame(differences, lines), differences);
  }
  if (encodings[0] !== encodings[1]) return checker.wrong;
  const read = readFirstLine(line);
  checker.check("form of the first line", read !== null);
  // The reported byte must be in the first differing line, unless ignored parts change how lines
  // are paired.
  const offsetOf = (i: number) =>
    encodeText(
      lines[1]
        .slice(0, i)
        .map(({ text, end }) => text + end)
        .join(""),
      encodings[1],
    ).length;
  const byte = report.first_divergence?.offset ?? -1;
  const isNear = byte <= offsetOf(first + 1) && offsetOf(first) <= byte;
  checker.check("byte of the first divergence", isNear || ignored.length > 0);
  return checker.wrong;
}

/** The indexes of a difference's first line in both files; -1 where a file lacks it. */
function indexesOf({ expected, actual }: Difference, lines: Lines): number[] {
  return [expected, actual].map((side, i) =>
    (lines[i] ?? []).findIndex(({ start }) => start === side?.start),
  );
}

/** Whether the files have the lines that a difference reports. */
function isDifferenceTrue(difference: Difference, lines: Lines): boolean {
  const { what, path, form, expected, actual } = difference;
  if (what === "moved") return true;
  const [i = -1, j = -1] = indexesOf(difference, lines);
  const [expectedLine, actualLine] = [lines[0][i], lines[1][j]];
  const isNamed = JSON.stringify(path.at(-1)) === `{"index":${(j < 0 ? i : j) + 1}}`;
  // A line is shown in quotes, and may have `<time>` for its timestamp.
  const shows = (side: Difference["actual"], line?: Line) =>
    side === null ||
    maskTimes(JSON.parse(side.text)).replace("<time>", "@") === maskTimes(line?.text);
  if (!isNamed || (form === null && !(shows(expected, expectedLine) && shows(actual, actualLine))))
    return false;
  if (what === "missing") return expectedLine !== undefined && actual === null;
  if (what === "added") return actualLine !== undefined && expected === null;
  if (what === "changed") return expectedLine?.text !== actualLine?.text;
  if (maskTimes(expectedLine?.text) !== maskTimes(actualLine?.text)) return false;
  return form === "line ends"
    ? expectedLine?.end !== actualLine?.end
    : expectedLine?.text !== actualLine?.text;
}

/**
 * Whether the unreported lines are equal in both files, and in the same order unless a move is
 * reported.
 */
function areRestSame(differences: readonly Difference[], lines: Lines): boolean {
  const isMoved = differences.some(({ what }) => what === "moved");
  const [expectedRest, actualRest] = lines.map((all, side) => {
    const reported = differences.flatMap((difference) => {
      if (difference.what === "moved" || difference.what === "respelled") return [];
      const first = indexesOf(difference, lines)[side] as number;
      const others = difference.others.map((path) => (path.at(-1) as { index: number }).index - 1);
      return first < 0 ? [] : [first, ...others];
    });
    const rest = all.filter((_, i) => !reported.includes(i)).map(({ text }) => maskTimes(text));
    return JSON.stringify(isMoved ? rest.sort() : rest);
  });
  return expectedRest === actualRest;
}
