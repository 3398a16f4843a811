import { dumpingLine } from "../../labs/parts/dumping_line.ts";
import type { LabSummary } from "../engine/protocol.ts";

/** The dump that {@link dumpScript} writes for a scenario. The page knows the scenario by this name. */
export function fileOfScenario(lab: string, scenario: string): string {
  return `${lab}-${scenario}.bin`;
}

/** A shell script that saves a program's dump in each of the lab's scenarios, and its events in those that it fails. */
export function dumpScript({ id, program, scenarios }: LabSummary): string {
  const runs = scenarios.map(
    ({ id: scenario, sha256, command }) =>
      `save ${fileOfScenario(id, scenario)} ${sha256} ${command.replace(program, '"$@"')}`,
  );
  return `#!/bin/sh
[ $# -gt 0 ] || { echo "usage: sh dumps.sh ./${program}" >&2; exit 2; }
mkdir -p dumps

# save FILE RIGHT_HASH COMMAND...: saves the dump. If the hash is wrong and the program has --events, saves those too.
save() {
  dump=dumps/$1 events=dumps/\${1%.bin}.events right=$2
  shift 2
  ${dumpingLine('"$@"', null)} > "$dump" || echo "the run for $dump failed" >&2
  if [ "$("$@" 2>/dev/null)" = "$right" ] || ! "$@" --events > "$events" 2>/dev/null; then
    rm -f "$events"
  fi
}

${runs.join("\n")}
echo "Drop the folder dumps/ on Assay's page."
`;
}
