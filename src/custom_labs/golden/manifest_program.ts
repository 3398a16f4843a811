/** A manifest's `program`. Kept apart from the parser, which the Worker loads only on demand. */

const EXPORT_COMMAND = "assay export --lab ";

/** Returns what an exported lab's manifest stores as its `program`. */
export function exportedBy(lab: string): string {
  return `${EXPORT_COMMAND}${lab}`;
}

/** Returns the manifest's `program`, or null if it is missing or the lab was exported. */
export function recordingProgram(program: string | null | undefined): string | null {
  return !program || program.startsWith(EXPORT_COMMAND) ? null : program;
}

/** Whether two commands are equal, apart from `./` before a path. */
export function isSameCommand(a: string, b: string | null | undefined): boolean {
  const withoutDots = (command: string) => command.replace(/(^|\s)\.\//g, "$1");
  return b != null && withoutDots(a) === withoutDots(b);
}
