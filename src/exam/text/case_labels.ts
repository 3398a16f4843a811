import { shorten, visible } from "../../report/text_parts/visible.ts";
import { formatName } from "../case_facts.ts";
import type { Case } from "../exam.ts";

const INPUT_LENGTH = 60;

/** Labels the cases inside a suite's files, whose names may be no more than hashes. */
export class CaseLabels {
  /** How often each file has each title. */
  private readonly titles = new Map<string, Map<string, number>>();

  /** `cases` has one result for each case of the exam. */
  constructor(cases: readonly Case[]) {
    for (const { place } of cases) {
      if (!place?.line) continue;
      const counts = this.titles.get(place.title) ?? new Map<string, number>();
      this.titles.set(place.title, counts.set(place.path, (counts.get(place.path) ?? 0) + 1));
    }
  }

  /**
   * The start of a case's input, if its file gives it no title of its own; otherwise empty. Pass all
   * programs' results, because only a failing one has the input.
   */
  inputOf(...results: readonly (Case | null)[]): string {
    const { place, input, beginnings } = results.find(hasInput) ?? {};
    if (!place?.line || this.hasOwnTitle(place)) return "";
    const text = (input ?? beginnings?.input ?? "").replace(/(?<=.)\n$/s, "");
    return text === "" ? "(empty)" : visible(shorten(text, INPUT_LENGTH));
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

function hasInput(result: Case | null): boolean {
  return (result?.input ?? result?.beginnings?.input) !== undefined;
}

/** Appends a column of {@link CaseLabels.inputOf} to a table, unless it would be empty. */
export function withInputColumn(table: string[][], inputs: readonly string[]): string[][] {
  if (!inputs.some(Boolean)) return table;
  return table.map((cells, i) => [...cells, i === 0 ? "input" : (inputs[i - 1] as string)]);
}
