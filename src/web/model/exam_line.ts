/** Builds the `assay exam` command for a program in the current folder. */
export function examLine(lab: string, suite: string, program: string): string {
  return `assay exam --lab ${lab} --suite ${suite} --program ./${program}`;
}

/** The command that compares two ports with each other. */
export function crossLine(lab: string, suite: string, program: string): string {
  return `assay exam --lab ${lab} --suite ${suite} --cross --program rust/${program} --program go/${program}`;
}
