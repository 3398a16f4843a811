import { groupOutputs, type PairDifference } from "../../front_door/group_outputs.ts";
import { crossCase } from "../../report/exam/cross_case.ts";
import type { Case, Cross } from "../../report/exam/exam.ts";
import type { NamedCase } from "../exam/cases.ts";
import { type ExamSchedule, inParallel, joinedNotes } from "../exam/examine.ts";
import { type NamedProgram, programsOf } from "../exam/program_names.ts";
import { ProgramDigests } from "../lab_folder/program_digests.ts";
import { type CommandLine, timeoutOf } from "../options.ts";
import { showProgress } from "../output.ts";
import { UserProgram } from "../program/user_program.ts";
import { UsageError } from "../usage.ts";
import { type CrossLab, firstDifferentStep, type ProgramOutput } from "./cross_lab.ts";

interface Participant extends NamedProgram {
  readonly program: UserProgram;
  readonly digests: ProgramDigests;
}

/** Runs several programs on the cases of a lab, and groups them by their output. */
export class CrossExaminer<One extends NamedCase> {
  readonly lab: CrossLab<One>;
  readonly programs: readonly Participant[];

  /** Throws a UsageError unless the command line has several programs and no reference. */
  constructor(lab: CrossLab<One>, line: CommandLine) {
    if (line.text("reference") !== undefined) {
      throw new UsageError("--cross takes no program as correct; give --reference as a --program");
    }
    this.lab = lab;
    this.programs = programsOf(line).map((named) => {
      const program = new UserProgram(named.command, timeoutOf(line));
      return { ...named, program, digests: new ProgramDigests(program) };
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
    const results = new Map<One, Case>();
    let isStopped = false;
    const examine = async (one: One): Promise<void> => {
      const result = await this.examine(one, () => interruption?.isOver === true);
      if (result === null) return;
      results.set(one, result);
      isStopped ||= isLast?.([result]) === true;
      showProgress(results.size, cases.length);
    };
    await inParallel(cases, jobs, async (one) => (isStopped ? undefined : examine(one)));
    // Missing digests only count as a failure once the program has printed some in another case, so such cases run again.
    const doubtful = [...results].flatMap(([one, { outcome, cross }]) => {
      const lacksDigests = ({ digests }: Participant, i: number) =>
        digests.hasPrintedDigests && cross?.outputs?.[i]?.digests_command === null;
      const isAsked = outcome !== "trouble" && this.lab.comparesDigests(one);
      return isAsked && this.programs.some(lacksDigests) ? [one] : [];
    });
    await inParallel(doubtful, jobs, examine);
    showProgress(cases.length, cases.length);
    return new Map(
      cases.flatMap((one) => (results.has(one) ? [[one, results.get(one) as Case]] : [])),
    );
  }

  /** Runs every program on a case; null after Ctrl-C, which ends the programs too. */
  async examine(one: One, isInterrupted: () => boolean): Promise<Case | null> {
    const { lab } = this;
    const start = performance.now();
    const outputs: ProgramOutput[] = [];
    const failures: NonNullable<Cross["failures"]> = [];
    for (const participant of this.programs) {
      if (isInterrupted()) return null;
      const output = await this.outputOf(participant, one);
      if ("trouble" in output) failures.push(output);
      else outputs.push(output);
    }
    const notes = new Set<string>();
    const grouping = await groupOutputs(outputs, (a, b) => this.compare(one, a, b, notes));
    const baseline = await lab.baselineOf(one, outputs);
    if (isInterrupted()) return null;
    const ran = outputs.map(({ name, program, sha256, digests }) => ({
      name,
      command: lab.commandOf(program, one),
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
    return {
      ...crossCase(one.name, shown?.command ?? "", cross),
      note: joinedNotes(...notes),
      seconds: (performance.now() - start) / 1000,
    };
  }

  private async outputOf({ name, program, digests }: Participant, one: One) {
    const { lab } = this;
    const state = await lab.run(program, one);
    if ("kind" in state) return { name, command: lab.commandOf(program, one), trouble: state };
    const output: ProgramOutput = { ...state, name, program, digests: null };
    if (!lab.comparesDigests(one)) return output;
    const given = lab.caseOf(one);
    const list = await digests.of(given, state.dump);
    if (list !== null && "words" in list) return { ...output, digests: list };
    // --digests is optional, but must work for all cases or none. Otherwise some steps would silently go unchecked.
    const failure = digests.hasPrintedDigests ? digests.failureOf(given) : null;
    const trouble = failure ?? (list?.kind === "bad-output" ? list : null);
    return trouble === null ? output : { name, command: program.digestsCommand(given), trouble };
  }

  /** Compares the final states and the digests. Adds to `notes` what couldn't be compared. */
  private async compare(
    one: One,
    a: ProgramOutput,
    b: ProgramOutput,
    notes: Set<string>,
  ): Promise<PairDifference | null> {
    const { lab } = this;
    const atEnd = a.sha256 === b.sha256 ? null : await lab.compare(one, a, b);
    if (a.digests === null || b.digests === null) return atEnd;
    const step = await firstDifferentStep(a.digests, b.digests, lab.hasSpecifiedDigests);
    if (step === "incomparable") {
      notes.add(`${a.name} and ${b.name} share no digest, so only their final dumps were compared`);
    }
    if (typeof step !== "number") return atEnd;
    const digests = { step_name: lab.stepName, first_step: step, has_equal_end: atEnd === null };
    return { report: null, is_swapped: false, ...atEnd, digests };
  }
}
