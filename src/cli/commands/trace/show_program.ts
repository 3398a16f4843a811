import { stderrLines } from "../../../exam/text/case_lines.ts";
import { TraceTable, traceLineAsJson } from "../../../report/runs/trace_text.ts";
import { labelled } from "../../../report/text_parts/labelled.ts";
import { withDumpSaved } from "../../../report/text_parts/runnable_command.ts";
import type { CommandLine } from "../../arguments/options.ts";
import { EXIT, notice } from "../../arguments/usage.ts";
import { type OutputPart, writeParts } from "../../output/output.ts";
import type { Interruption } from "../../system/interruption.ts";
import { chooseDumpSource } from "./dump_source.ts";
import { traceProgram } from "./program_lines.ts";
import type { ProgramTrace } from "./program_options.ts";
import { StepFailure } from "./step_failure.ts";

/** Prints a program's states without judging them. Returns the exit code. */
export async function showProgramTrace(
  commandLine: CommandLine,
  trace: ProgramTrace,
  interruption: Interruption,
): Promise<number> {
  try {
    await writeParts(commandLine, renderParts(commandLine, trace));
    return EXIT.match;
  } catch (error) {
    if (!(error instanceof StepFailure)) throw error;
    const { trouble, step, command } = error;
    const stop = `at ${trace.scenario.lab.step_name} ${step}`;
    // A signal kills the program, so its failure then says nothing about it.
    const lines = interruption.isOver
      ? [`interrupted ${stop}`]
      : [
          `stopped ${stop}: ${trouble.message}`,
          ...stderrLines(trouble.stderr),
          ...labelled("rerun", withDumpSaved(command)),
        ];
    notice(`assay trace: ${lines.join("\n")}`);
    return EXIT.noVerdict;
  }
}

async function* renderParts(
  commandLine: CommandLine,
  trace: ProgramTrace,
): AsyncGenerator<OutputPart> {
  const { timed, scenario, dumpTrace, range } = trace;
  const { lab } = scenario;
  const { columns } = dumpTrace;
  const table = new TraceTable(lab, columns);
  table.widenInAdvance(range.until - 1);
  if (range.from === range.until) {
    yield { text: table.head() };
    return;
  }
  const source = await chooseDumpSource(timed, scenario, dumpTrace);
  const { note } = source;
  for await (const line of traceProgram(trace, source)) {
    // Wait for the first line, so that a program that never dumps gets only the error.
    if (line.step === range.from) {
      // Every line of NDJSON must be a step, so its note goes to stderr.
      const hasNdjson = commandLine.outputs.some(({ format }) => format === "ndjson");
      if (note !== null && hasNdjson) notice(note);
      yield { text: `${note === null ? "" : `${note}\n`}${table.head()}` };
    }
    if (commandLine.has("changes") && line.changed.length === 0) continue;
    yield { text: table.format(line), ndjson: `${traceLineAsJson(lab, line, columns)}\n` };
  }
}
