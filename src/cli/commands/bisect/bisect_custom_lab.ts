import { plural } from "../../../base/text/plural.ts";
import type { CustomCase } from "../../../custom_labs/cases/read_cases.ts";
import { stateDifference } from "../../../custom_labs/check/compare_states.ts";
import { ignoresNothing } from "../../../custom_labs/check/lab_settings.ts";
import { maskOutputs } from "../../../custom_labs/check/secrets/masked_outputs.ts";
import {
  areDigestsComparable,
  compareDigests,
  describeStepMismatch,
} from "../../../custom_labs/golden/digest_list.ts";
import { recordingProgram } from "../../../custom_labs/golden/manifest_program.ts";
import { folderCommand, referenceToBisect } from "../../../exam/answer/exam_commands.ts";
import { isDigestsFailure } from "../../../exam/case_facts.ts";
import type { Case, Exam } from "../../../exam/exam.ts";
import { badOutput } from "../../../exam/executions/outputs.ts";
import type { DigestList, ReferenceDump } from "../../../labs/any_lab.ts";
import { renderText } from "../../../report/text.ts";
import {
  type Block,
  block,
  prose,
  renderBlocks,
  renderParagraphs,
} from "../../../report/text_parts/block.ts";
import { type Paint, paragraphs, verdictLine } from "../../../report/text_parts/labelled.ts";
import { visible, visibleWord } from "../../../report/text_parts/visible.ts";
import { integerOption } from "../../arguments/options.ts";
import { notice, UsageError } from "../../arguments/usage.ts";
import { CustomLabProgram } from "../../examiner/exam_custom_lab.ts";
import { caseOfRun } from "../../examiner/examine.ts";
import { checkCustomDump } from "../../lab_folder/folder_report.ts";
import { type CustomLabContext, folderCase, folderInfoOf } from "../../lab_folder/lab_context.ts";
import { collectDigests } from "../../program/collect_case.ts";
import { failureWithFlag, ProgramFailure } from "../../program/program_feed.ts";
import { outputFlag, type UserProgram } from "../../program/user_program.ts";
import {
  type BisectResult,
  bisectCase,
  matchResult,
  mismatchResult,
  type RunSteps,
  type SteppedCase,
  type StepSearchResult,
  searchDumps,
} from "./bisection.ts";
import { linesBefore } from "./lines_before.ts";
import { type SkippedSteps, searchUnproven, unprovenSteps } from "./unproven_steps.ts";

/**
 * Bisects a case of a custom lab: against the states of a reference program if possible, else by
 * digests alone.
 */
export function bisectCustomLab(
  context: CustomLabContext,
  program: UserProgram,
  testCase: CustomCase,
): Promise<BisectResult> {
  const steps = integerOption(context.commandLine, "steps", null, 1, 2 ** 40);
  const budget = integerOption(context.commandLine, "budget", 120, 1, 86_400);
  return context.expectedDumps.reference === null || program.settings.without.includes("dump-after")
    ? bisectByDigests(context, program, testCase)
    : bisectCase(new ReferenceSteps(context, program, testCase, steps, budget));
}

/** Finds the first wrong step from the digests alone, when intermediate dumps are unavailable. */
async function bisectByDigests(
  context: CustomLabContext,
  program: UserProgram,
  testCase: CustomCase,
): Promise<BisectResult> {
  const { lab, expectedDumps } = context;
  const { without } = program.settings;
  const known = recordingProgram(lab.manifest?.program);
  const example =
    known === null || known === program.command ? "" : `, such as ${visibleWord(known)}`;
  const missing = without.includes("dump-after")
    ? "--without excludes --dump-after"
    : `missing --reference; expected the reference program${example}`;
  const refuse = (why: string): never => {
    throw new UsageError(`${missing}. ${why}`);
  };
  if (without.includes("digests"))
    return refuse("Without it, your program needs --digests, which --without excludes");
  const isRecorded = expectedDumps.reference === null;
  const source = isRecorded ? "recorded digests" : "the reference's digests";
  const expected = await expectedDumps.digestsOf(testCase);
  if (expected === null) return refuse(`Without it, bisect needs ${source}`);
  const isExact = ignoresNothing(context.settings);
  if (!isExact) {
    const doubt = await doubtOnDigests(program, testCase, expected);
    if (doubt !== null) return refuse(doubt);
  }
  const named = folderCase(context.lab, testCase);
  const run = await new CustomLabProgram(context, program).run(named);
  const result = caseOfRun(named.name, run);
  if (isExact && result.outcome !== "trouble" && result.listing === undefined) {
    const { digests } = run.outputs;
    return refuse(
      digests?.kind === "failed"
        ? `Without it, your program needs --digests; ${digests.failure.message}`
        : `None of your program's digests match ${isRecorded ? "the recorded ones" : "the reference's"}: it computes them differently, or is wrong from the first step`,
    );
  }
  if (result.outcome === "passed") {
    return matchResult(result, `all ${expected.words.length} steps are correct, by --digests`);
  }
  const { report, listing } = result;
  const step = listing?.first_step ?? null;
  if (report === null || step === null) return result;
  const again = listing?.agrees_again ?? null;
  const isFinalDumpCorrect = isDigestsFailure(result);
  const sentence = [
    `the first wrong step is ${step}, by --digests`,
    ...(again === null ? [] : [`step ${again} is correct again`]),
    ...(isFinalDumpCorrect ? ["the final dump is correct"] : []),
  ];
  const text: BisectResult["text"] = (paint, isDetailed, reader) => {
    const shown = isFinalDumpCorrect
      ? []
      : [renderText(report, paint, isDetailed, reader).trimEnd()];
    const advice = adviceOnStates(reader.bisected, folderInfoOf(context), testCase.name);
    const head = paint("verdict", paint("prose", sentence.join("; ")));
    return paragraphs([[head], shown, renderBlocks([advice], { paint })]);
  };
  return { ...result, text };
}

/** Returns why the digests can't decide a run with ignored fields; null if they are identical. */
async function doubtOnDigests(
  program: UserProgram,
  testCase: CustomCase,
  expected: DigestList,
): Promise<string | null> {
  const actual = (await collectDigests(program, testCase))?.list;
  if (!actual) return "Without it, your program needs --digests";
  const run = { first: expected.first, steps: expected.words.length };
  const { count, at } = unprovenSteps(run, expected, actual);
  const mismatch = describeStepMismatch(expected, actual);
  if (mismatch !== null) return `Your program's ${mismatch}`;
  return count === 0
    ? null
    : `The digests differ in ${plural(count, "step")}, first in step ${at(0)}. They may include ignored fields, so only dumps can decide`;
}

function describeSkipped({ count, from, to }: SkippedSteps, budget: number): string {
  const which =
    count === 1 ? `step ${from} wasn't` : `${count} steps from ${from} to ${to} weren't`;
  return `${which} compared: the digests differ, perhaps in ignored fields, and --budget ${budget} ran out before the dumps`;
}

/** Says how to see the fields behind a wrong digest. */
function adviceOnStates(exam: Exam, folder: NonNullable<Exam["folder"]>, name: string): Block {
  if (exam.without?.includes("--dump-after")) return block("next");
  const reference = referenceToBisect(exam, folder);
  if (reference === null) {
    return block(
      "next",
      prose(
        "To see the wrong fields, pass a correct program as --reference. Both need --dump-after.",
      ),
    );
  }
  return block(
    "next",
    prose("If both programs support --dump-after, see the wrong fields:"),
    folderCommand("bisect", exam, folder, name, { reference }),
  );
}

/** A step after which two programs write the same dump, but print different digests. */
interface DigestMismatch {
  readonly step: number;
  readonly expected: string;
  readonly actual: string;
}

function digestMismatchResult(command: string, { step, expected, actual }: DigestMismatch) {
  const sentence = `only the digests differ in step ${step}; that step's dumps and the final dumps are equal`;
  const blocks = [
    block("expected", visible(expected)),
    block("actual", visible(actual)),
    block("rerun", command),
    block(
      "next",
      prose(
        "Check how your program computes and prints its digests. They may also cover state that the dump leaves out.",
        "To compare only dumps, add --without digests.",
      ),
    ),
  ];
  return {
    command,
    note: `${sentence}; the digest is ${actual}, expected ${expected}`,
    text: (paint: Paint) =>
      `${verdictLine("mismatch", sentence, paint)}\n${renderParagraphs([blocks], { paint })}`,
  };
}

/** Print a notice before comparing the dumps of more steps than this, as it may take a while. */
const QUIET_STEPS = 100;
const DIGESTS_DISAGREE = "the digests and the dumps disagree";

interface StatePair {
  readonly step: number;
  readonly expected: ReferenceDump;
  readonly dump: Uint8Array;
}

/**
 * Bisects against a reference program.
 *
 * Digests locate the wrong step if both programs compute them alike and the dumps confirm it.
 * Otherwise it searches the --dump-after dumps. If some fields may differ, it compares dumps only
 * where the digests differ. If all values match, a second search looks for formatting differences.
 */
class ReferenceSteps implements SteppedCase {
  readonly command: string;
  readonly step_name = "step";
  private readonly context: CustomLabContext;
  private readonly program: UserProgram;
  private readonly testCase: CustomCase;
  /** The value of --steps; null to count the digests instead. */
  private readonly steps: number | null;
  /** The seconds allowed for comparing the dumps of steps whose digests differ. */
  private readonly budget: number;
  /** A note on the steps that the budget left uncompared, if any. */
  private skipped: string | null = null;
  /** Whether a difference in formatting alone makes a state wrong. */
  private comparesFormatting = false;
  /** The lowest step that had equal values but different formatting. */
  private reformattedStep: number | null = null;
  /**
   * The last pair of states that differed. After a search, they belong to the step that it found.
   */
  private wrong: StatePair | null = null;
  /** The digest comparison, if both programs compute digests alike. */
  private digests: Pick<Case, "listing"> = {};
  /** The first wrong digest, if the dumps of its step are equal. */
  private digestMismatch: DigestMismatch | null = null;
  /** Why the digests can't replace the dumps; null if no reason is known. */
  private whyDigestsFail: string | null = null;
  /** Appended to the sentence that names the wrong step. */
  private remark = "";

  constructor(
    context: CustomLabContext,
    program: UserProgram,
    testCase: CustomCase,
    steps: number | null,
    budget: number,
  ) {
    this.command = program.dumpCommand(testCase);
    this.context = context;
    this.program = program;
    this.testCase = testCase;
    this.steps = steps;
    this.budget = budget;
  }

  async begin() {
    const { context, program, testCase } = this;
    const expected = await context.expectedDumps.digestsOf(testCase);
    const failure = context.expectedDumps.digestsFailure(testCase);
    if (failure !== null) notice(`assay bisect: comparing only dumps: ${failure}`);
    const { output, list: actual = null } = (await collectDigests(program, testCase)) ?? {};
    if (output?.kind === "failed" && output.failure.kind === "bad-output" && !output.isUnrelated) {
      throw new ProgramFailure({ ...output.failure, command: program.digestsCommand(testCase) });
    }
    const run = this.stepsOf(expected ?? actual);
    if (expected && actual && !ignoresNothing(context.settings))
      return { ...run, byDigests: await this.searchBesideDigests(run, expected, actual) };
    const check = expected && actual && (await compareDigests(expected, actual));
    const isAlike = check && areDigestsComparable(expected, actual, check);
    if (isAlike) this.digests = { listing: check };
    if (isAlike && (await this.dumpsConfirm(run, check.first_step))) {
      this.remark = ", by --digests";
      return { ...run, byDigests: { step: check.first_step, isComplete: true } };
    }
    const step = isAlike ? check.first_step : null;
    if (expected && actual && step !== null && !(await this.isWrongAfter(step))) {
      const digestIn = ({ first, words }: DigestList) => words[step - first] ?? "";
      this.digestMismatch = { step, expected: digestIn(expected), actual: digestIn(actual) };
    }
    if (check) {
      this.whyDigestsFail = isAlike
        ? DIGESTS_DISAGREE
        : "the programs seem to compute their digests differently";
    }
    const warning = await this.checkDumpAfterSupport(run, expected);
    if (warning !== null) this.remark = `. But ${warning}`;
    return { ...run, byDigests: null };
  }

  async isWrongAfter(step: number): Promise<boolean> {
    return this.isWrong(await this.statesAfter(step));
  }

  async divergence(step: number, isComplete: boolean): Promise<BisectResult> {
    const advice = this.program.settings.without.includes("digests")
      ? ""
      : ". To be sure, add --digests to both programs";
    const why = this.whyDigestsFail === null ? advice : `, because ${this.whyDigestsFail}`;
    const doubt = this.skipped ?? `earlier steps may be wrong too${why}`;
    const place = isComplete
      ? `the first wrong step is ${step}`
      : `step ${step} is wrong and step ${step - 1} correct; ${doubt}`;
    return { ...(await this.reportOn(step, `${place}${this.remark}`)), ...this.digests };
  }

  async findFormatDifference(run: RunSteps): Promise<BisectResult | null> {
    const reformattedStep = this.reformattedStep;
    if (reformattedStep === null) return null;
    this.comparesFormatting = true;
    const { step } = await searchDumps(this, run);
    // The search misses a difference that vanishes by the last step, so recheck `reformattedStep`.
    if (step === null && !(await this.isWrongAfter(reformattedStep))) return null;
    const values = this.skipped === null ? "all values" : "the compared values";
    const when = step === null ? `in step ${reformattedStep}` : `from step ${step} on`;
    const note = `${values} are correct, but ${when} they are formatted differently`;
    return this.reportOn(
      step ?? reformattedStep,
      this.skipped === null ? note : `${note}; ${this.skipped}`,
    );
  }

  async checkEnd() {
    const { context, program, testCase, digests } = this;
    const dump = await program.dump(testCase);
    if (!Buffer.isBuffer(dump)) throw new ProgramFailure(dump);
    const report = await checkCustomDump(
      context,
      program,
      testCase,
      await context.expectedDumps.dumpOf(testCase),
      dump,
    );
    const why = this.whyDigestsFail;
    const end = {
      report,
      ...digests,
      whyIncomplete:
        this.skipped ?? (why === null ? undefined : `others may be wrong, because ${why}`),
      isBudgetSpent: this.skipped !== null,
    };
    if (digests.listing?.verdict !== "mismatch") return end;
    const command = program.digestsCommand(testCase);
    const { digestMismatch } = this;
    return {
      ...end,
      wrongDigests: digestMismatch ? digestMismatchResult(command, digestMismatch) : { command },
    };
  }

  private stepsOf(known: DigestList | null): RunSteps {
    const steps = this.steps ?? known?.words.length;
    if (steps !== undefined) return { first: known?.first ?? 0, steps };
    throw new UsageError(
      "neither program supports --digests, so pass the number of steps with --steps",
    );
  }

  /** Searches a run where some fields may differ, comparing dumps only where the digests differ. */
  private async searchBesideDigests(
    run: RunSteps,
    expected: DigestList,
    actual: DigestList,
  ): Promise<StepSearchResult> {
    const unproven = unprovenSteps(run, expected, actual);
    const mismatch = describeStepMismatch(expected, actual);
    if (mismatch !== null) notice(`assay bisect: your program's ${mismatch}`);
    const warning = unproven.count === 0 ? null : await this.checkDumpAfterSupport(run, expected);
    if (warning !== null) this.remark = `. But ${warning}`;
    if (unproven.count > QUIET_STEPS) {
      notice(
        `assay bisect: the digests of ${unproven.count} steps differ; comparing their dumps for up to ${this.budget} s`,
      );
    }
    const { now } = this.context.commandLine.effort;
    const deadline = now() + 1000 * this.budget;
    const { step, skipped } = await searchUnproven(this, unproven, () => now() >= deadline);
    // Digests may cover less state than dumps, so check the dump of the last supposedly correct
    // step.
    const before = (step ?? run.first + run.steps) - 1;
    if (before >= run.first && (await this.isWrongAfter(before))) {
      this.whyDigestsFail = DIGESTS_DISAGREE;
      return searchDumps(this, { ...run, steps: before + 1 - run.first });
    }
    this.skipped = skipped && describeSkipped(skipped, this.budget);
    return { step, isComplete: skipped === null };
  }

  /**
   * Whether the dumps confirm the step that the digests found. Digests may cover more or less state
   * than dumps.
   */
  private async dumpsConfirm({ first, steps }: RunSteps, step: number | null): Promise<boolean> {
    if (step === null) return !(await this.isWrongAfter(first + steps - 1));
    return (
      (await this.isWrongAfter(step)) && (step === first || !(await this.isWrongAfter(step - 1)))
    );
  }

  private async reportOn(step: number, note: string): Promise<BisectResult> {
    const { context, program, testCase } = this;
    const { expected, dump } = this.wrong as StatePair;
    const difference = await stateDifference(context, expected.dump, dump);
    const { only = [], line = null } = difference ?? {};
    const settings = { ...context.settings, only };
    const report = await checkCustomDump(
      { ...context, settings },
      program,
      testCase,
      expected,
      dump,
    );
    const [, shown] = await maskOutputs(context.lab, [expected.dump, dump], context.settings);
    const before = line === null || shown === null ? [] : linesBefore(shown, line);
    const more = (paint: Paint) => renderParagraphs([[block("before", before)]], { paint });
    return mismatchResult(program.dumpCommand(testCase, step), note, report, more);
  }

  /**
   * Detects a program that ignores --dump-after and always writes its final state. Throws if that
   * is the reference, or a program whose final state is correct. Otherwise an unchanging state may
   * be the bug, so this only returns a warning.
   */
  private async checkDumpAfterSupport(
    { first, steps }: RunSteps,
    expected: DigestList | null,
  ): Promise<string | null> {
    const last = first + steps - 1;
    const agree = async (a: Uint8Array, b: Uint8Array) =>
      (await stateDifference(this.context, a, b)) === null;
    // Compare the first state with two others, because an alternating state could match one.
    const others = [...new Set([last, Math.min(first + 1, last)])].filter((step) => step !== first);
    if (others.length === 0) return null;
    const start = await this.statesAfter(first);
    let [isReferenceConstant, isConstant] = [true, true];
    let end = start;
    for (const step of others) {
      const states = await this.statesAfter(step);
      isReferenceConstant &&= await agree(start.expected.dump, states.expected.dump);
      isConstant &&= await agree(start.dump, states.dump);
      if (step === last) end = states;
      if (!isReferenceConstant && !isConstant) return null;
    }
    const same = `the same dump after step ${first} as after step ${last}`;
    const words = expected?.words ?? [];
    const areDigestsConstant = words.length > 0 && words.every((word) => word === words[0]);
    const why = "it ignores --dump-after, or its state never changes";
    const refusal = (message: string, suspect: UserProgram | null) =>
      new ProgramFailure({
        ...badOutput(message),
        command: suspect?.dumpCommand(this.testCase, first),
      });
    if (isReferenceConstant && !areDigestsConstant)
      throw refusal(`the reference writes ${same}: ${why}`, this.context.expectedDumps.reference);
    if (!isConstant || isReferenceConstant) return null;
    const warning = `the program writes ${same}: ${why}`;
    if (await this.isWrong(end)) return warning;
    throw refusal(warning, this.program);
  }

  private async statesAfter(step: number): Promise<StatePair> {
    const { context, testCase, program } = this;
    const [expected, dump] = await Promise.all([
      context.expectedDumps.dumpOf(testCase, step),
      program.dump(testCase, step),
    ]);
    if (Buffer.isBuffer(dump)) return { step, expected, dump };
    throw failureWithFlag(outputFlag(step), program.dumpCommand(testCase, step), dump);
  }

  private async isWrong(states: StatePair): Promise<boolean> {
    const difference = await stateDifference(this.context, states.expected.dump, states.dump);
    if (difference?.kind === "form")
      this.reformattedStep = Math.min(states.step, this.reformattedStep ?? states.step);
    const isWrong =
      difference !== null && (this.comparesFormatting || difference.kind === "values");
    if (isWrong) this.wrong = states;
    return isWrong;
  }
}
