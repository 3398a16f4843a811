import { EMPTY_SHA256 } from "../../base/hash_text.ts";
import { groupOutputs, type PairDifference } from "../../front_door/group_outputs.ts";
import { decideCase } from "../../front_door/verdict/decide_case.ts";
import type { SuiteTally } from "../../front_door/verdict/decide_suite.ts";
import { EMPTY_TALLY, findingsOf } from "../../front_door/verdict/decide_suite.ts";
import { missingFlags } from "../../front_door/verdict/offers.ts";
import type { CaseOutputs } from "../../front_door/verdict/outputs.ts";
import { givenOutput } from "../../front_door/verdict/outputs.ts";
import { mayBeUninitialised } from "../../front_door/verdict/perturbation.ts";
import { describeMissingFlags } from "../../report/exam/advice.ts";
import { crossCase } from "../../report/exam/cross_case.ts";
import type { Case, Compared, Cross, Exam } from "../../report/exam/exam.ts";
import type { NamedCase } from "../exam/cases.ts";
import { type ExamSchedule, inParallel, joinedNotes } from "../exam/examine.ts";
import { type NamedProgram, programsOf } from "../exam/program_names.ts";
import { type CommandLine, timeoutOf } from "../options.ts";
import { showProgress } from "../output.ts";
import type { Collected } from "../program/collect_scenario.ts";
import type { DifferingRuns } from "../program/differing_runs.ts";
import { UserProgram } from "../program/user_program.ts";
import { UsageError } from "../usage.ts";
import { type CrossLab, firstDifferentStep, type ProgramOutput } from "./cross_lab.ts";

interface Participant extends NamedProgram {
  readonly program: UserProgram;
  /** Counts the cases that `examineAll` has run so far. */
  tally: SuiteTally;
  /** Missing until it was looked for. */
  uninitialised?: DifferingRuns | null;
  ignored?: Pick<Exam, "ignored_flags"> | undefined;
}

/** Each program's outputs in one case. */
interface CollectedRow {
  readonly runs: readonly Collected[];
  readonly seconds: number;
}

/** Runs several programs on the cases of a lab, and groups them by their output. */
export class CrossExaminer<One extends NamedCase> {
  readonly lab: CrossLab<One>;
  readonly programs: readonly Participant[];
  private readonly required: readonly string[];
  /** The cases in which two programs computed their digests differently. */
  private readonly withOtherDigests = new Set<One>();

  /** Throws a UsageError unless the command line has several programs and no reference. */
  constructor(lab: CrossLab<One>, line: CommandLine, required: readonly string[] = []) {
    if (line.text("reference") !== undefined) {
      throw new UsageError("--cross takes no program as correct; give --reference as a --program");
    }
    this.lab = lab;
    this.required = required;
    this.programs = programsOf(line).map((named) => {
      const program = new UserProgram(named.command, timeoutOf(line));
      return { ...named, program, tally: EMPTY_TALLY };
    });
    if (this.programs.length < 2) {
      throw new UsageError(
        "--cross compares programs with each other; expected --program at least twice",
      );
    }
  }

  /** Returns the results in the order of the cases, without the cases that didn't run. */
  async examineAll(cases: readonly One[], schedule: ExamSchedule): Promise<Map<One, Case>> {
    const { jobs, interruption, isLast } = schedule;
    const isInterrupted = () => interruption?.isOver === true;
    let [done, isStopped] = [0, false];
    const all = await inParallel(cases, jobs, async (one) => {
      const collected = isStopped ? null : await this.collect(one, isInterrupted);
      if (collected === null) return [];
      const result = await this.group(one, collected);
      isStopped ||= isLast?.([result]) === true;
      showProgress(++done, cases.length);
      return { one, result, outputs: collected.runs.map(({ outputs }) => outputs) };
    });
    const ran = all.flat();
    const revised = new Set<(typeof ran)[number]>();
    for (const [i, participant] of this.programs.entries()) {
      const own = new Map(ran.map(({ one, outputs }) => [one, outputs[i] as CaseOutputs]));
      const before = participant.tally;
      const { verdicts, tally } = await this.lab.decideAll(participant.program, [...own.values()], {
        ...before,
        required: this.required,
      });
      participant.tally = tally;
      for (const [at, run] of ran.entries()) {
        if (verdicts[at]?.outcome !== decideCase(run.outputs[i] as CaseOutputs, before).outcome)
          revised.add(run);
      }
      const suspect = ran.find(({ result }) => mayBeUninitialised(result))?.one;
      if (!isInterrupted()) await this.lookForCauses(participant, own, suspect);
    }
    // Dumps aren't kept, so the programs that still pass such a case run again to be grouped.
    await inParallel([...revised], jobs, async (run) => {
      const collected = await this.collect(run.one, isInterrupted, run.outputs);
      if (collected !== null) run.result = await this.group(run.one, collected);
    });
    showProgress(cases.length, cases.length);
    return new Map(ran.map(({ one, result }) => [one, result]));
  }

  /** Runs every program on a case; null after Ctrl-C. */
  async examine(one: One, isInterrupted: () => boolean): Promise<Case | null> {
    const collected = await this.collect(one, isInterrupted);
    return collected && this.group(one, collected);
  }

  /** The notes on each program, and how much of every program was compared. */
  findings(suite: string): { notes: string[]; compared: Compared } {
    const { programs } = this;
    const notes = programs.flatMap(({ name, tally, uninitialised, ignored }) => [
      ...[
        ...(findingsOf(tally).notes ?? []),
        ...(uninitialised ? [uninitialised.message] : []),
      ].map((note) => `${name}: ${note}`),
      ...describeMissingFlags({ ...missingFlags(tally.offers), ...ignored, suite }, name),
    ]);
    const min = (key: Exclude<keyof Compared, "large_run">) =>
      Math.min(...programs.map(({ tally }) => tally.compared[key]));
    const digests = Math.max(0, min("digests") - this.withOtherDigests.size);
    const compared = {
      cases: min("cases"),
      hash: min("hash"),
      dump: min("dump"),
      digests,
      rejections: min("rejections"),
    };
    return { notes: [...new Set(notes)], compared };
  }

  private async lookForCauses(
    participant: Participant,
    runs: ReadonlyMap<One, CaseOutputs>,
    suspect: One | undefined,
  ): Promise<void> {
    participant.ignored = await this.lab.findIgnoredFlags?.(runs);
    if (suspect === undefined || participant.uninitialised !== undefined) return;
    participant.uninitialised = await this.lab.findUninitialisedMemory(
      participant.program,
      suspect,
    );
  }

  /** null after Ctrl-C, which ends the programs too. A run failure among the `earlier` outputs stands. */
  private async collect(
    one: One,
    isInterrupted: () => boolean,
    earlier: readonly CaseOutputs[] = [],
  ): Promise<CollectedRow | null> {
    const start = performance.now();
    const runs: Collected[] = [];
    for (const [i, { program, tally }] of this.programs.entries()) {
      if (isInterrupted()) return null;
      const outputs = earlier[i];
      const stands = outputs !== undefined && decideCase(outputs, tally).trouble !== null;
      runs.push(
        stands ? { outputs, dump: null, digests: null } : await this.lab.collect(program, one),
      );
    }
    if (isInterrupted()) return null;
    const hasSteps = runs.some(({ digests }) => digests !== null);
    return {
      runs: hasSteps ? runs.map(withEmptyDigests) : runs,
      seconds: (performance.now() - start) / 1000,
    };
  }

  /** Decides each program's outputs alone, and groups the programs that gave an answer. */
  private async group(one: One, { runs, seconds }: CollectedRow): Promise<Case> {
    const { lab } = this;
    const outputs: ProgramOutput[] = [];
    const failures: NonNullable<Cross["failures"]> = [];
    const notes = new Set<string>();
    for (const [i, { name, program, tally }] of this.programs.entries()) {
      const run = runs[i] as Collected;
      const verdict = decideCase(run.outputs, tally);
      const { trouble, note } = verdict;
      // Programs that correctly reject an input agree, whatever they print.
      const { sha256 = EMPTY_SHA256 } =
        givenOutput(run.outputs, "hash") ?? givenOutput(run.outputs, "dump") ?? {};
      if (trouble === null) outputs.push({ ...run, name, program, verdict, sha256 });
      else failures.push({ name, command: lab.commandOf(program, one, verdict), trouble });
      if (note !== null) notes.add(`${name}: ${note}`);
    }
    const grouping = await groupOutputs(outputs, (a, b) => this.compare(one, a, b, notes));
    const baseline = await lab.baselineOf(one, outputs);
    const ran = outputs.map(({ name, program, verdict, sha256, digests }) => ({
      name,
      command: lab.commandOf(program, one, verdict),
      sha256,
      digests_command: digests && program.digestsCommand(lab.caseOf(one)),
    }));
    const flags = lab.caseOf(one).input ? undefined : lab.caseOf(one).flags;
    const cross = {
      ...grouping,
      flags,
      must_reject: lab.caseOf(one).isRejected,
      outputs: ran,
      failures,
      ...(baseline && { baseline }),
    };
    const shown = ran.find(({ name }) => name === grouping.differences[0]?.name) ?? ran[0];
    const result = {
      ...crossCase(one.name, shown?.command ?? "", cross),
      note: joinedNotes(...notes),
      seconds,
    };
    // Agreement doesn't help programs that contradict themselves.
    const failsAlone = outputs.some(({ verdict }) => verdict.outcome === "failed");
    return failsAlone && result.outcome === "passed" ? { ...result, outcome: "failed" } : result;
  }

  /** Compares the final states and the digests. Adds to `notes` what couldn't be compared. */
  private async compare(
    one: One,
    a: ProgramOutput,
    b: ProgramOutput,
    notes: Set<string>,
  ): Promise<PairDifference | null> {
    const { lab } = this;
    const atEnd = await lab.compare(one, a, b);
    if (a.digests === null || b.digests === null) return atEnd;
    const step = await firstDifferentStep(a.digests, b.digests, lab.hasSpecifiedDigests);
    if (step === "incomparable") {
      this.withOtherDigests.add(one);
      notes.add(`${a.name} and ${b.name} share no digest, so only their final dumps were compared`);
    }
    if (typeof step !== "number") return atEnd;
    const digests = { step_name: lab.stepName, first_step: step, has_equal_end: atEnd === null };
    return { report: null, is_swapped: false, ...atEnd, digests };
  }
}

/** Once another program shows that a case has steps, an empty answer to --digests counts. */
function withEmptyDigests(run: Collected): Collected {
  const { digests = run.emptyDigests } = run.outputs;
  return { ...run, outputs: { ...run.outputs, digests } };
}
