import { LruCache } from "../../base/lru_cache.ts";
import { mayPrintHash, withOnlyOutput } from "../../custom_labs/cases/case_output.ts";
import { adviseOnGuessedFlags } from "../../custom_labs/cases/guessed_flags.ts";
import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import {
  checkCustomHash,
  customLabVersions,
  isQuickMatch,
} from "../../custom_labs/check/check_custom.ts";
import { changedBetween } from "../../custom_labs/check/compare_runs.ts";
import { ignoresNothing } from "../../custom_labs/check/lab_settings.ts";
import { needsRecording } from "../../custom_labs/custom_lab.ts";
import { findExportSource } from "../../custom_labs/served/lab_source.ts";
import type { Case } from "../../exam/exam.ts";
import { placeField } from "../../exam/executions/case_sides.ts";
import type { CaseOutputs } from "../../exam/executions/outputs.ts";
import { failedOutput, givenOutput, withReport } from "../../exam/executions/outputs.ts";
import { checkDigestList } from "../../exam/executions/read_outputs.ts";
import type { CaseVerdict, ProgramTraits } from "../../exam/verdict/decide_case.ts";
import { decideCase } from "../../exam/verdict/decide_case.ts";
import type { SuiteTally, SuiteVerdict } from "../../exam/verdict/decide_suite.ts";
import { withDoubtOnRules } from "../../exam/verdict/former_rules.ts";
import { isKnownFailure } from "../../exam/verdict/known_failing/ruling.ts";
import { mayBeUninitialised } from "../../exam/verdict/perturbation.ts";
import { type OptionName, parseJobs } from "../arguments/options.ts";
import { type Invocation, UsageError } from "../arguments/usage.ts";
import {
  type Expectation,
  NoExpectationError,
  readExpectation,
  servedExpectation,
} from "../lab_folder/expectation.ts";
import { checkCustomDump, customLabCommands } from "../lab_folder/folder_report.ts";
import {
  type CustomLabContext,
  DUMP_OPTIONS,
  type FolderCase,
  folderCase,
  folderInfoOf,
  readLabContext,
  requireComparison,
} from "../lab_folder/lab_context.ts";
import { isServedLab } from "../lab_folder/lab_option.ts";
import { detectNondeterminism, findUninitialisedMemoryOf } from "../lab_folder/nondeterminism.ts";
import { warnOfOrphanDumps } from "../lab_folder/open_folder.ts";
import { showFailure } from "../lab_folder/shown_case.ts";
import { checkOutputs } from "../output/output.ts";
import {
  collectCase,
  commandForCase,
  decideWithValidInput,
  digestsOfProgram,
} from "../program/collect_case.ts";
import type { StreamSettings } from "../program/stream_pool.ts";
import { type Streams, UserProgram } from "../program/user_program.ts";
import type { Interruption } from "../system/interruption.ts";
import type { CaseRun } from "./examine.ts";
import {
  type ConcludingExaminer,
  caseOfRun,
  type ExaminedCase,
  type ExaminedLab,
  type ExamReportFields,
} from "./examine.ts";
import { customLabPlanner } from "./planned_runs.ts";
import { parsePrograms } from "./program_names.ts";

/** Parses the command line of an exam in a custom lab. */
export async function prepareCustomExam(
  folder: string,
  call: Invocation,
  optionNames: readonly OptionName[],
): Promise<ExaminedLab<FolderCase>> {
  const context = await readLabContext(folder, call, [...optionNames, ...DUMP_OPTIONS], {
    repeated: ["program"],
  });
  const { commandLine, lab, expectedDumps, programSettings } = context;
  await checkOutputs(call, commandLine);
  if (commandLine.has("invariants"))
    throw new UsageError("a custom lab has no invariants to check; omit --invariants");
  // Creating a program searches the PATH, so --list does it only once for each.
  const listed = new Map<string, UserProgram>();
  const suite = commandLine.text("suite") ?? "published";
  const createProgram = (command: string, stream?: StreamSettings) =>
    new UserProgram(command, programSettings, stream);
  return {
    commandLine,
    id: lab.id,
    isCustom: true,
    suite,
    cases: lab.cases.map((customCase) => folderCase(lab, customCase)),
    listAllCases: async () => [
      ...lab.ownCases.map((customCase) => folderCase(lab, customCase)),
      ...(lab.skipped?.names ?? []).map((name) => ({ name: `${lab.id}/${name}` })),
    ],
    hiddenCases: isServedLab(folder) ? lab.skipped?.hashes : undefined,
    leftOut: lab.leftOut,
    unusedEntries: lab.unusedEntries,
    commentRows: lab.commentRows,
    missingInputs: lab.missingInputs,
    createPlanner: async (selected) => customLabPlanner(selected, programSettings),
    commandOf(command, { customCase }) {
      const program = listed.get(command) ?? createProgram(command);
      listed.set(command, program);
      return program.dumpCommand(customCase);
    },
    inputOf: ({ customCase }) => customCase.input,
    async crossLab() {
      const programs = parsePrograms(commandLine).map(({ command }) => createProgram(command));
      await requireComparison(context, programs);
      const { folderCrossLab } = await import("./cross/cross_custom_lab.ts");
      return { ...folderCrossLab(context), exportedFrom: await findExportSource(lab) };
    },
    async createExaminers(programs, _, showsPass) {
      if (
        expectedDumps.reference === null &&
        lab.manifest === null &&
        lab.cases.some(needsRecording) &&
        !lab.cases.some(({ sha256 }) => sha256)
      ) {
        throw new UsageError(
          `${folder} has no recorded dumps; run assay record, or pass --reference CMD`,
        );
      }
      await requireComparison(context);
      const isAll = !context.isAdHocCase && suite === "published";
      if (isAll && !isServedLab(folder)) warnOfOrphanDumps("exam", folder, lab);
      // All programs share each expected dump, so it is read or generated only once.
      const isFetched = isServedLab(folder) && expectedDumps.reference === null;
      // Keep one case per job, which is enough because tasks are ordered by case. Every entry has
      // size 1, so the cache's limit is a count.
      const recent = new LruCache<Promise<Expectation>, CustomCase>(parseJobs(commandLine));
      const expectedOf = (customCase: CustomCase) => {
        const expected =
          recent.peek(customCase) ??
          (isFetched
            ? servedExpectation(expectedDumps, lab, customCase)
            : readExpectation(expectedDumps, customCase));
        recent.use(customCase, expected, 1);
        return expected;
      };
      return programs.map(
        ({ command, stream }) =>
          new CustomLabProgram(context, createProgram(command, stream), expectedOf, showsPass),
      );
    },
  };
}

/**
 * Collects a case's outputs, and compares each with the expected one. `expected` is null for an
 * invalid input.
 */
export async function collectAndCompare(
  context: CustomLabContext,
  program: UserProgram,
  customCase: CustomCase,
  expected: Expectation | null,
  { reportsMatches = true } = {},
): Promise<Pick<CaseRun, "outputs" | "seconds"> & { readonly printed: Uint8Array | null }> {
  const hasDigests = expected?.hasDigests === true;
  const isCovered = hasDigests && !ignoresNothing(context.settings);
  const wantsDigests = hasDigests && !isCovered;
  // If any field is ignored, ask for the dump: fields can't be excluded from a hash.
  const asked =
    customCase.prints === "either" && !ignoresNothing(context.settings)
      ? withOnlyOutput("dump", customCase)
      : customCase;
  const { outputs, seconds, ...actual } = await collectCase(program, asked, {
    wantsDigests,
    expectsDigests: hasDigests,
    countSteps: hasDigests
      ? async () => (await expected.digestsFor(null))?.words.length
      : undefined,
  });
  const printed = actual.dump;
  if (expected === null || actual.dump === null) return { outputs, seconds, printed };

  const compared = { ...outputs };
  for (const name of ["hash", "dump"] as const) {
    const output = givenOutput(outputs, name);
    if (output === undefined) continue;
    const isUnreported =
      !reportsMatches &&
      (output.sha256 === expected.hash.sha256 ||
        (name === "dump" &&
          (await isQuickMatch(
            context.lab,
            customCase,
            await expected.dumpFor(actual.dump),
            actual.dump,
            context.settings,
          ))));
    if (isUnreported) {
      compared[name] = { ...output, isExpected: true };
      continue;
    }
    const asking = withOnlyOutput(name, customCase);
    const report =
      name === "hash"
        ? checkCustomHash(
            context.lab,
            asking,
            expected.hash,
            output.sha256,
            customLabCommands(context, program, asking),
          )
        : await checkCustomDump(
            context,
            program,
            asking,
            await expected.dumpFor(actual.dump),
            actual.dump,
          );
    compared[name] = withReport(output, report);
  }
  let { digests } = outputs;
  const why = isCovered
    ? "digests may include ignored fields"
    : context.expectedDumps.digestsFailure(customCase);
  if (why !== null) digests = { kind: "skipped", why };
  else if (actual.digests) {
    const list = await expected.digestsFor(actual.digests);
    if (list) digests = await checkDigestList(list, actual.digests);
  }
  const withDump = () => program.executeWith(customCase, "--dump");
  const { manifest } = context.expectedDumps;
  return {
    outputs: await withDoubtOnRules(manifest, customCase, { ...compared, digests }, withDump),
    seconds,
    printed,
  };
}

export class CustomLabProgram implements ConcludingExaminer<FolderCase> {
  private readonly program: UserProgram;
  private readonly context: CustomLabContext;
  private readonly expectedOf: (customCase: CustomCase) => Promise<Expectation>;
  private readonly showsPass: (testCase: FolderCase) => boolean;

  constructor(
    context: CustomLabContext,
    program: UserProgram,
    expectedOf = (customCase: CustomCase) => readExpectation(context.expectedDumps, customCase),
    showsPass = (_: FolderCase) => true,
  ) {
    this.showsPass = showsPass;
    this.program = program;
    this.context = context;
    this.expectedOf = expectedOf;
  }

  /** Examines the program on one case, outside an exam. */
  async examine(customCase: CustomCase, traits?: ProgramTraits): Promise<Case> {
    const named = folderCase(this.context.lab, customCase);
    const run = await this.run(named);
    return caseOfRun(named.name, run, decideCase(run.outputs, traits));
  }

  /** Decides a case from outputs that were already collected. */
  caseOf(customCase: CustomCase, outputs: CaseOutputs, traits: ProgramTraits): Case {
    const run = { outputs, commandFor: commandForCase(this.program, customCase), seconds: null };
    return caseOfRun(
      folderCase(this.context.lab, customCase).name,
      run,
      decideCase(outputs, traits),
    );
  }

  async run(testCase: FolderCase): Promise<CaseRun> {
    const { customCase } = testCase;
    // A log may refer to the report on a correct dump if there are also digests or only a hash.
    const isPlain = customCase.input !== undefined && !mayPrintHash(customCase);
    const reportsMatches = !isPlain || this.showsPass(testCase);
    const commandFor = (verdict: CaseVerdict) =>
      reportsMatches || verdict.outcome !== "passed"
        ? commandForCase(this.program, customCase)(verdict)
        : "";
    try {
      const expected = customCase.isRejected ? null : await this.expectedOf(customCase);
      const { outputs, seconds, printed } = await collectAndCompare(
        this.context,
        this.program,
        customCase,
        expected,
        { reportsMatches },
      );
      const sides = {
        expected: async () => (await expected?.dumpFor(printed ?? new Uint8Array()))?.dump ?? null,
        output: async () => printed,
      };
      const shown =
        decideCase(outputs).outcome === "passed"
          ? placeField(customCase)
          : await showFailure(this.context, customCase, sides);
      return { outputs, seconds, shown, commandFor };
    } catch (error) {
      if (!(error instanceof NoExpectationError)) throw error;
      return {
        outputs: { required: "dump", dump: failedOutput(error.trouble) },
        shown: await showFailure(this.context, customCase),
        commandFor,
        seconds: null,
      };
    }
  }

  get streams(): Streams {
    return this.program.streams;
  }

  async endStreams(): Promise<(testCase: FolderCase) => boolean> {
    const isRevised = await this.program.endStreams();
    return ({ customCase }) => isRevised(customCase);
  }

  decideAll(outputs: readonly CaseOutputs[], before: SuiteTally): Promise<SuiteVerdict> {
    return decideWithValidInput(this.program, this.context.lab.cases, outputs, before);
  }

  /**
   * Reruns the first failure to detect nondeterminism, and to see whether `assay bisect` can count
   * the steps.
   */
  async conclude(
    results: readonly ExaminedCase<FolderCase>[],
    interruption: Interruption,
  ): Promise<ExamReportFields> {
    const { context, program } = this;
    const { lab, expectedDumps } = context;
    const notes = [...expectedDumps.adviceOn(results), ...adviseOnGuessedFlags(lab, results)];
    const versions = customLabVersions(lab);
    const exported_from = await findExportSource(lab);
    const facts = { versions, exported_from, ...(notes.length > 0 && { notes }) };
    const folder = (lacks_steps: boolean) => ({ ...folderInfoOf(context), lacks_steps });
    const failed = results.find(
      (run) => run.result.outcome === "failed" && run.result.report && !isKnownFailure(run),
    );
    if (interruption.isOver) return { ...facts, folder: folder(false) };
    if (failed === undefined) {
      const suspect = results.find(mayBeUninitialised)?.testCase;
      const uninitialised =
        suspect && (await findUninitialisedMemoryOf(context, program, suspect.customCase));
      return {
        ...facts,
        folder: folder(false),
        ...(uninitialised && { differing_runs: uninitialised }),
      };
    }
    const { customCase } = failed.testCase;
    const nondeterminism = await detectNondeterminism(
      context,
      program,
      customCase,
      failed.result,
      parseJobs(context.commandLine) > 1 && results.length > 1,
    );
    const isCounted =
      interruption.isOver ||
      (await expectedDumps.digestsOf(customCase)) !== null ||
      (await digestsOfProgram(program, customCase)) !== null;
    const hasSteps = isCounted || (await this.showsEarlierState(customCase));
    // `record` can't replace an expected answer, or a hash in cases.tsv.
    const hasFixedAnswer = results.some(
      ({ testCase: { customCase }, result }) =>
        result.outcome === "failed" && (customCase.expected || customCase.sha256),
    );
    const isOwn = !lab.hasOtherCases && !expectedDumps.reference && !isServedLab(context.folder);
    const may_record = isOwn && !hasFixedAnswer;
    return {
      ...facts,
      folder: { ...folder(!isCounted), ...(!hasSteps && { is_stepless: true }), may_record },
      ...(nondeterminism && { differing_runs: nondeterminism }),
    };
  }

  /** Whether the program supports --dump-after, rather than ignoring it. */
  private async showsEarlierState(customCase: CustomCase): Promise<boolean> {
    if (customCase.input !== undefined) return false;
    const { context, program } = this;
    const [first, last] = [await program.dump(customCase, 0), await program.dump(customCase)];
    if (!Buffer.isBuffer(first) || !Buffer.isBuffer(last)) return false;
    return (await changedBetween(context.lab.layout, first, last, context.settings)) !== null;
  }
}
