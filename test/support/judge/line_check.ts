import type {
  ComparedLine,
  LineDifference,
  LineDifferences,
  LineEnd,
} from "../../../src/diff/files/line_differences.ts";
import type { Choices } from "./choices.ts";
import { Doubts, examined, type Falsehood } from "./examined.ts";
import { readFirstLine } from "./first_line.ts";

/** Two texts. */
export type TextPair = readonly [expected: string, actual: string];

const LINES = ["", "tick 1", "tick 2", "ship 7 hp 12", "ship 8 hp 12", "Zoë", "  ship 9", "end"];

export function makeLines(choices: Choices): string[] {
  return choices.list(12, (i) => (choices.rarely(3) ? `line ${i}` : choices.pick(LINES)));
}

/** The same lines with a change or two: of lines, of their ends, or on the way. */
export function changedText(choices: Choices, lines: readonly string[]): string {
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
        damage = (text) => text.slice(0, cut);
        break;
      }
      default:
        if (place < changed.length) changed[place] = line;
    }
  }
  const text = textOf(changed, end, last);
  return damage === null ? text : damage(text);
}

export function textOf(lines: readonly string[], end = "\n", last = end): string {
  return lines.length === 0 ? "" : lines.join(end) + last;
}

/** A line without its end, and that end. */
interface Line {
  readonly text: string;
  readonly end: LineEnd;
}

function linesIn(text: string): Line[] {
  return (text.match(/[^\n]*\n|[^\n]+$/g) ?? []).map((line): Line => {
    if (line.endsWith("\r\n")) return { text: line.slice(0, -2), end: "CR LF" };
    if (line.endsWith("\n")) return { text: line.slice(0, -1), end: "LF" };
    return { text: line, end: "none" };
  });
}

type Lines = readonly [expected: readonly Line[], actual: readonly Line[]];

/** Compares two texts, and holds what was found against their lines. */
export async function checkText(texts: TextPair): Promise<Falsehood[]> {
  const files = texts.map((text) => new TextEncoder().encode(text)) as [Uint8Array, Uint8Array];
  const { findings, report, line } = await examined(files);
  const lines = texts.map(linesIn) as [Line[], Line[]];
  const at = lines[0].findIndex((one, i) => !isSame(one, lines[1][i]));
  const first = at < 0 ? lines[0].length : at;
  const [expected, actual] = lines.map((all) => JSON.stringify(all[first]?.text ?? null));
  const doubts = new Doubts(line, `line ${first + 1} is ${actual}, expected ${expected}`);
  doubts.check("verdict", (texts[0] === texts[1]) === (report.verdict === "match"));
  const found = findings.text?.lines;
  if (report.verdict === "match" || found == null) return doubts.wrong;
  for (const difference of found.differences) {
    doubts.check(`line ${difference.what}`, isTrue(difference, lines), difference);
  }
  if (found.total === found.differences.length) {
    doubts.check("lines that nothing is said about", areRestSame(found, lines), found);
  }
  const read = readFirstLine(line);
  doubts.check("form of the first line", read !== null);
  const [start = 0, last = 0] = files.map((file) => file.length);
  const byte = files[0].findIndex((one, i) => one !== files[1][i]);
  const differing = byte < 0 ? Math.min(start, last) : byte;
  // An inserted line may begin like the next one.
  const lineStart = files[1].subarray(0, differing).lastIndexOf(10) + 1;
  const isNear = read?.byte != null && lineStart <= read.byte && read.byte <= differing;
  doubts.check("byte in the first line", isNear);
  return doubts.wrong;
}

function isSame(one: Line | undefined, other: Line | undefined): boolean {
  return one?.text === other?.text && one?.end === other?.end;
}

/** Whether the lines of a difference stand in the files as it says. */
function isTrue({ what, expected, actual }: LineDifference, [ours, theirs]: Lines): boolean {
  const isThere = (line: ComparedLine | null, lines: readonly Line[]) =>
    line === null || isSame(line, lines[line.number - 1]);
  if (!isThere(expected, ours) || !isThere(actual, theirs)) return false;
  switch (what) {
    case "changed":
      return expected !== null && actual !== null && expected.text !== actual.text;
    case "end":
      return expected?.text === actual?.text && expected?.end !== actual?.end;
    // No line that is made here has a timestamp or a word with a value.
    case "varying":
      return false;
    case "inserted":
      return expected === null && actual !== null;
    case "missing":
      return expected !== null && actual === null;
  }
}

/** Leaves out all lines that differ: the rest must be the same, in the same order unless another is reported. */
function areRestSame({ differences, moved }: LineDifferences, [ours, theirs]: Lines): boolean {
  const told = (side: "expected" | "actual") =>
    new Set(
      differences.flatMap((difference) => {
        const line = difference[side];
        if (difference.what === "end" || line === null) return [];
        return Array.from({ length: difference.count }, (_, i) => line.number + i);
      }),
    );
  const [lost, found] = [told("expected"), told("actual")];
  const rest = [
    ours.filter((_, i) => !lost.has(i + 1)),
    theirs.filter((_, i) => !found.has(i + 1)),
  ].map((lines) => (moved === null ? lines : lines.toSorted((a, b) => (a.text < b.text ? -1 : 1))));
  const [one = [], other = []] = rest;
  const ends = differences.find(({ what }) => what === "end")?.count ?? 0;
  const otherEnds = one.filter(({ end }, i) => end !== other[i]?.end).length;
  const isText = one.length === other.length && one.every(({ text }, i) => text === other[i]?.text);
  return isText && (moved !== null || ends === otherEnds);
}
