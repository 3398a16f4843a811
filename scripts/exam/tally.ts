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

  /** Counts a batch of checks. The caller adds any descriptions to `failures`. */
  count(passed: number, total: number): void {
    this.passed += passed;
    this.failed += total - passed;
  }
}
