import { dumpingLine } from "../../labs/parts/dumping_line.ts";
import type { LabSummary } from "../engine/protocol.ts";

/** The file that {@link dumpScript} writes for a scenario. The page knows the scenario by this name. */
export function fileOfScenario(lab: string, scenario: string): string {
  return `${lab}-${scenario}.bin`;
}

/** A shell script that saves a program's dump in each of the lab's scenarios. */
export function dumpScript({ id, program, scenarios }: LabSummary): string {
  const runs = scenarios.map(({ id: scenario, command }) => {
    const run = dumpingLine(command.replace(program, '"$@"'), null);
    return `${run} > dumps/${fileOfScenario(id, scenario)} || echo "scenario ${scenario} failed" >&2`;
  });
  return [
    "#!/bin/sh",
    `[ $# -gt 0 ] || { echo "usage: sh dumps.sh ./${program}" >&2; exit 2; }`,
    "mkdir -p dumps",
    ...runs,
    `echo "Drop the files in dumps/ on Assay's page."\n`,
  ].join("\n");
}
