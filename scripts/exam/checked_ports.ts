import { availableParallelism } from "node:os";
import { inParallel } from "../../src/cli/system/in_parallel.ts";
import { LABS } from "../../src/labs/index.ts";
import { sampleOf } from "../support/sample.ts";
import type { DeepRun } from "./deep_part.ts";
import { build, lint, type Port, programOf, runOwnTests } from "./ports.ts";
import { recordedGroups } from "./recorded.ts";
import { refusedLines } from "./refused_lines.ts";
import { runBatch } from "./run_batch.ts";
import { programMismatches, reportOn } from "./run_checks.ts";
import { formatScore, printRow } from "./table.ts";

/** How many recorded runs per lab are repeated with each debug or sanitizer build. */
const SAMPLE_SIZE = 20;

/** Builds and runs each port's own test suite. */
export async function examineUnitTests({ tally, ports }: DeepRun): Promise<void> {
  const examine = async (port: Port): Promise<void> => {
    const failure = await runOwnTests(port);
    const hasPassed = tally.check(failure === null, `${port.name}: ${failure}`);
    printRow(port.name, [formatScore(Number(hasPassed), 1)]);
  };
  await Promise.all((await ports()).map(examine));
}

/** Lints the ports, and checks that they reject invalid command lines. */
export async function examineCheckedPorts(run: DeepRun): Promise<void> {
  const ports = await run.ports();
  for (const port of ports) {
    const complaints = await Promise.all(port.linters.map((command) => lint(port, command)));
    const clean = complaints.filter((complaint) => {
      return run.tally.check(complaint === null, `${port.name}: ${complaint}`);
    });
    if (port.linters.length > 0)
      printRow(`${port.name} linters`, [formatScore(clean.length, complaints.length)]);
    await examineRefusals(run, port);
  }
}

/** Repeats a sample of the recorded runs with debug or sanitizer builds. */
export async function examineCheckedBuilds(run: DeepRun): Promise<void> {
  for (const port of await run.ports()) await examineCheckedBuild(run, port);
}

async function examineRefusals({ tally }: DeepRun, port: Port): Promise<void> {
  for (const { program } of LABS) {
    const lines = refusedLines(program);
    const results = await runBatch(programOf(port, program), lines);
    const passed = lines.filter((line, i) => {
      const { printed, exitCode } = results[i] ?? {};
      const summary = `exit code ${exitCode}, printed ${JSON.stringify(printed)}`;
      const isRefused = exitCode === 2 && printed === "";
      return tally.check(
        isRefused,
        `${port.name}: ${program} ${line}: ${summary}; expected exit code 2 and no output`,
      );
    });
    printRow(`${port.name} ${program}`, [
      formatScore(passed.length, lines.length),
      "bad command lines rejected",
    ]);
  }
}

async function examineCheckedBuild({ tally }: DeepRun, port: Port): Promise<void> {
  const { checked } = port;
  if (checked === null) return;
  const problem = await build(port, checked);
  if (!tally.check(problem === null, `${port.name}: ${problem}`)) return;
  await inParallel(LABS, availableParallelism(), async (lab) => {
    const recorded = recordedGroups(lab).flatMap((group) => group.runs);
    const runs = sampleOf(recorded, SAMPLE_SIZE);
    const program = programOf(port, lab.program, checked);
    const missed = await programMismatches(program, runs);
    const [first] = missed;
    tally.count(runs.length - missed.length, runs.length);
    if (first !== undefined) tally.failures.push(await reportOn(program, first.scenario));
    printRow(`${port.name} ${lab.program}`, [
      formatScore(runs.length - missed.length, runs.length),
      checked.programs,
    ]);
  });
}
