import type { Reporter, TestSpecification } from "vitest/node";

const FILES_PER_LINE = 25;

/** Prints a line now and then, so that a long run of passing tests doesn't look stuck. */
export default class ProgressReporter implements Reporter {
  private projects = "";
  private total = 0;
  private finished = 0;

  onTestRunStart(specifications: readonly TestSpecification[]): void {
    this.projects = [...new Set(specifications.map(({ project }) => project.name))].join(", ");
    this.total = specifications.length;
  }

  onTestModuleEnd(): void {
    this.finished++;
    // The slowest files run first, so report the first one too.
    if (this.finished % FILES_PER_LINE !== 1) return;
    console.log(`    ${this.projects}: ${this.finished} of ${this.total} files`);
  }
}
