import { MinimalReporter, type TestModule, type TestSpecification } from "vitest/node";

const FILES_PER_LINE = 25;

/**
 * Prints failures in full, and otherwise only a line now and then, so that a long run doesn't look
 * stuck.
 */
export default class ProgressReporter extends MinimalReporter {
  private projects = "";
  private total = 0;
  private finished = 0;

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    super.onTestRunStart(specifications);
    this.projects = [...new Set(specifications.map(({ project }) => project.name))].join(", ");
    this.total = specifications.length;
  }

  override reportTestSummary(): void {
    // Print no summary, because steps.sh prints the totals of all groups.
  }

  override onTestModuleEnd(testModule: TestModule): void {
    super.onTestModuleEnd(testModule);
    this.finished++;
    // Report after the first file too, because the slowest files run first.
    if (this.finished % FILES_PER_LINE !== 1) return;
    console.log(`    ${this.projects}: ${this.finished} of ${this.total} files`);
  }
}
