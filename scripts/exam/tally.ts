/** Counts checks, and collects what went wrong. */
export class Tally {
  passed = 0;
  failed = 0;
  readonly failures: string[] = [];

  /** Counts one check. If it fails, `what` says why. Returns whether it passed. */
  check(hasPassed: boolean, what: string): boolean {
    this.count(hasPassed ? 1 : 0, 1);
    if (!hasPassed) this.failures.push(what);
    return hasPassed;
  }

  /** Counts checks whose failures are described together. */
  count(passed: number, total: number): void {
    this.passed += passed;
    this.failed += total - passed;
  }
}
