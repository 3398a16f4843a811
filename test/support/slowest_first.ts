import { BaseSequencer, type TestSpecification } from "vitest/node";

/** Test files that take a minute or more. If one started last, the other cores would sit idle. */
const SLOW_FILES = [
  "test/cli/logs/logs.node.test.ts",
  "test/cli/verdict_table.node.test.ts",
  "test/cli/examiner/published_bugs.node.test.ts",
  "test/cli/examiner/program_kinds.node.test.ts",
  "test/cli/packaged/git_install.node.test.ts",
  "test/cli/packaged/old_node.node.test.ts",
];

const isSlow = ({ moduleId }: TestSpecification) =>
  SLOW_FILES.some((file) => moduleId.endsWith(file));

/**
 * Starts SLOW_FILES first. In a fresh clone, Vitest knows no durations and would sort by file size.
 */
export class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const byProject = Map.groupBy(await super.sort(files), ({ project }) => project);
    return [...byProject.values()].flatMap((own) =>
      own.toSorted((a, b) => Number(isSlow(b)) - Number(isSlow(a))),
    );
  }
}
