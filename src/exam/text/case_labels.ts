import { shorten, visible } from "../../report/text_parts/visible.ts";
import { formatName } from "../case_facts.ts";
import type { Case } from "../exam.ts";

const INPUT_LENGTH = 60;

/** Labels the cases inside a suite's files, whose names may be no more than hashes. */
export class CaseLabels {
  /** How often each file has each title. */
  private readonly titles = new Map<string, Map<string, number>>();
  /** The lines of the cases that have the same file, title and start of their input. */
  private readonly lines = new Map<string, number[]>();

  /** `cases` has one result for each case of the exam. */
  constructor(cases: readonly Case[]) {
    for (const result of cases) {
      const { place } = result;
      if (!place?.line) continue;
      const counts = this.titles.get(place.title) ?? new Map<string, number>();
      this.titles.set(place.title, counts.set(place.path, (counts.get(place.path) ?? 0) + 1));
      const key = keyOf(result);
      const lines = this.lines.get(key) ?? [];
      this.lines.set(key, lines);
      if (hasInput(result)) lines.push(place.line);
    }
  }

  /**
   * The start of a case's input, if its file gives it no title of its own; otherwise empty. If
   * another input starts alike, adds the line, or the name if they share that too. Pass all programs'
   * results, because only a failing one has the input.
   */
  inputOf(...results: readonly (Case | null)[]): string {
    const result = results.find(hasInput);
    if (!result?.place?.line || this.hasOwnTitle(result.place)) return "";
    const { line } = result.place;
    const lines = this.lines.get(keyOf(result)) ?? [];
    if (lines.length < 2) return startOf(result);
    const isAlone = lines.indexOf(line) === lines.lastIndexOf(line);
    return `${startOf(result)} (${isAlone ? `line ${line}` : formatName(result.name)})`;
  }

  /** A case's title and {@link inputOf}, after its file if another has that title; else its name. */
  labelOf(...results: readonly (Case | null)[]): string {
    const { place, name } = results.find((result) => result !== null) as Case;
    const input = this.inputOf(...results);
    if (!place?.line || !(input || this.hasOwnTitle(place))) return formatName(name);
    const path = (this.titles.get(place.title)?.size ?? 0) > 1 ? place.path : "";
    return [formatName(path), formatName(place.title), input].filter(Boolean).join(": ");
  }

  private hasOwnTitle({ title, path }: NonNullable<Case["place"]>): boolean {
    return title !== "" && this.titles.get(title)?.get(path) === 1;
  }
}

function startOf({ input, beginnings }: Case): string {
  const text = (input ?? beginnings?.input ?? "").replace(/(?<=.)\n$/s, "");
  return text === "" ? "(empty)" : visible(shorten(text, INPUT_LENGTH));
}

function keyOf(result: Case): string {
  return JSON.stringify([result.place?.path, result.place?.title, startOf(result)]);
}

export function hasInput(result: Case | null): boolean {
  return (result?.input ?? result?.beginnings?.input) !== undefined;
}

/** Appends a column of {@link CaseLabels.inputOf} to a table, unless it would be empty. */
export function withInputColumn(table: string[][], inputs: readonly string[]): string[][] {
  if (!inputs.some(Boolean)) return table;
  return table.map((cells, i) => [...cells, i === 0 ? "input" : (inputs[i - 1] as string)]);
}
