/** The command that examines a program in the current folder. */
export function examLine(lab: string, suite: string, program: string): string {
  return `assay exam --lab ${lab} --suite ${suite} --program ./${program}`;
}
