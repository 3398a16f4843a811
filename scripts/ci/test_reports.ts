import { globSync, readFileSync } from "node:fs";

/** The output of vitest's JSON reporter. It also lists tests that were filtered out. */
export interface VitestReport {
  readonly success: boolean;
  readonly testResults: readonly {
    readonly name: string;
    readonly message: string;
    readonly startTime: number;
    readonly endTime: number;
    readonly assertionResults: readonly {
      readonly fullName: string;
      readonly status: string;
      readonly failureMessages: readonly string[] | null;
      readonly tags: readonly string[];
    }[];
  }[];
}

/** The paths of the vitest reports that steps.sh saved. */
export function reportFiles(): string[] {
  return globSync("build/tests/*/*.json");
}

export function readReport(file: string): VitestReport {
  return JSON.parse(readFileSync(file, "utf8")) as VitestReport;
}

/** Evaluates a filter from steps.sh: tags that may be negated with `!`, joined by `&&`. */
export function matchesTagsFilter(filter: string, tags: readonly string[]): boolean {
  return filter
    .split(" && ")
    .every((term) => (term.startsWith("!") ? !tags.includes(term.slice(1)) : tags.includes(term)));
}

/**
 * Lists test files that appear in no report, and tests that never ran unless they have
 * `excusedTag`. Each group holds the reports for the same projects.
 */
export function findUnrunTests(
  files: readonly string[],
  groups: readonly (readonly VitestReport[])[],
  excusedTag?: string,
): string[] {
  const unseen = new Set(files);
  const unrun = groups.flatMap((reports) => {
    const results = reports.flatMap(({ testResults }) => testResults);
    for (const { name } of results) unseen.delete(name);
    // Identify tests by position, because titles may repeat or contain a temporary path.
    const tests = results.flatMap(({ name, assertionResults }) =>
      assertionResults.map(({ fullName, status, tags }, i) => ({
        key: `${name} ${i}`,
        title: `${name} > ${fullName}`,
        status,
        isExcused: excusedTag !== undefined && tags.includes(excusedTag),
      })),
    );
    return [
      ...Map.groupBy(
        tests.filter(({ isExcused }) => !isExcused),
        ({ key }) => key,
      ).values(),
    ]
      .filter((runs) => !runs.some(({ status }) => status === "passed" || status === "failed"))
      .flatMap(([first]) => first?.title ?? []);
  });
  return [...unseen, ...unrun];
}
