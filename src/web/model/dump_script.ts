import { dumpCommand } from "../../labs/parts/dump_command.ts";
import { YOUR_PROGRAM } from "../../report/dump/unknown_program.ts";
import type { LabSummary } from "../engine/protocol.ts";
import { fileOfScenario } from "./file_names.ts";

/** Replaces the program's name in a command with a placeholder. */
export function withPlaceholder({ program }: LabSummary, command: string): string {
  return command.replace(program, YOUR_PROGRAM);
}

/** A shell script that saves a program's dump and events in each scenario of the fixed suites. */
export function dumpScript({ id, program, scenarios }: LabSummary): string {
  const runs = scenarios.map(
    ({ id: scenario, command }) =>
      `save ${fileOfScenario(id, scenario)} ${command.replace(program, '"$@"')}`,
  );
  return `#!/bin/sh
[ $# -gt 0 ] || { echo "usage: sh dumps.sh ./${program}" >&2; exit 2; }
mkdir -p dumps

# save FILE COMMAND...: saves the dump, and the events if the program supports --events.
save() {
  dump=dumps/$1 events=dumps/\${1%.bin}.events
  shift
  ${dumpCommand('"$@"', null)} > "$dump" || echo "the run for $dump failed" >&2
  "$@" --events > "$events" 2>/dev/null && return
  if grep -q '^{' "$events"; then echo "the run for $events failed" >&2; else rm -f "$events"; fi
}

${runs.join("\n")}
echo "Drop the dumps/ folder on Assay's web UI."
`;
}
