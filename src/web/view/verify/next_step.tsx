import type { ComponentChild } from "preact";
import { dumpToFileCommand } from "../../../labs/parts/dump_command.ts";
import type { SuggestedStep } from "../../../report/report_summary.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import { CopyLine } from "../parts/copy.tsx";
import { saveScript } from "./several_dumps.tsx";
import { DumpScriptHint } from "./welcome.tsx";

/** The next step with its command. `rerun` is shown if the step has no command of its own. `children` are buttons. */
export function NextStep({
  next,
  lab,
  rerun = null,
  children,
}: {
  next: SuggestedStep | null;
  lab: LabSummary;
  rerun?: string | null;
  children?: ComponentChild;
}) {
  if (next === null && !children) return null;
  const other = lab.scenarios.find(({ id }) => id === next?.scenario);
  const command = next?.command ?? (other === undefined ? rerun : dumpToFileCommand(other.command));
  return (
    <div class="next next-step">
      {next !== null && (
        <p>
          <b>Next:</b> {next.text}
        </p>
      )}
      {next !== null && command !== null && <CopyLine text={command} label="the command" />}
      {other !== undefined && <DumpScriptHint lab={lab} onScript={() => saveScript(lab)} />}
      {children}
    </div>
  );
}
