import type { ComponentChild } from "preact";
import { dumpCommand } from "../../../labs/parts/dump_command.ts";
import { describePlaceholder } from "../../../report/dump/unknown_program.ts";
import type { SuggestedStep } from "../../../report/report_summary.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import { withPlaceholder } from "../../model/dump_script.ts";
import { fileOfScenario } from "../../model/file_names.ts";
import { CopyLine } from "../parts/copy.tsx";
import { useRun } from "../parts/session.ts";

/** Shows the suggested next step and its command, followed by `children`. */
export function NextStep({
  next,
  children,
}: {
  next: SuggestedStep | null;
  children?: ComponentChild;
}) {
  const { lab } = useRun();
  if (next === null && !children) return null;
  const command = next?.command ?? scenarioCommand(lab, next?.scenario);
  const note = describePlaceholder(command, lab.course_command);
  return (
    <div class="next next-step">
      {next !== null && (
        <p>
          <b>Next:</b> {next.text}
        </p>
      )}
      {command !== null && <CopyLine text={command} label="the command" />}
      {note !== null && <p class="hint">{note}</p>}
      {children}
    </div>
  );
}

/**
 * Builds the command that dumps a scenario. It writes to a new file, so that running it with the
 * placeholder still in it doesn't truncate the user's dump.
 */
function scenarioCommand(lab: LabSummary, id: string | undefined): string | null {
  const scenario = lab.scenarios.find((candidate) => candidate.id === id);
  if (scenario === undefined) return null;
  const command = dumpCommand(withPlaceholder(lab, scenario.command), null);
  return `${command} > ${fileOfScenario(lab.id, scenario.id)}`;
}
