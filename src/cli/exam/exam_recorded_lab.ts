import type { RecordedCase } from "../../diagnose/recorded/read_cases.ts";
import { needsRecording } from "../../diagnose/recorded/recorded_lab.ts";
import { recordedVersions } from "../../front_door/check_recorded.ts";
import { changedBetween } from "../../front_door/compare_runs.ts";
import type { Case } from "../../report/exam/exam.ts";
import type { Interruption } from "../interruption.ts";
import type { ExpectedOutput } from "../lab_folder/expected_dumps.ts";
import { checkRecordedDump } from "../lab_folder/folder_report.ts";
import {
  DUMP_OPTIONS,
  type FolderCase,
  folderCase,
  folderInfoOf,
  ignoresNothing,
  type RecordedLabContext,
  readLabContext,
} from "../lab_folder/lab_context.ts";
import { isServedLab } from "../lab_folder/lab_option.ts";
import { detectNondeterminism } from "../lab_folder/nondeterminism.ts";
import { warnOfOrphanDumps } from "../lab_folder/open_folder.ts";
import {
  digestsOfProgram,
  ProgramDigests,
  skippedComparison,
} from "../lab_folder/program_digests.ts";
import { jobsOf, type OptionName, timeoutOf } from "../options.ts";
import { checkOutputs } from "../output.ts";
import { checkRejection } from "../program/program_failure.ts";
import { UserProgram } from "../program/user_program.ts";
import { type Invocation, UsageError } from "../usage.ts";
import {
  type ConcludingExaminer,
  type ExamFindings,
  type ExaminedCase,
  type ExaminedLab,
  examineCase,
  failedRunVerdict,
} from "./examine.ts";

/** Parses the command line of an exam in a recorded lab. `optionNames` are the options that the command accepts. */
export async function examRecordedLab(
  folder: string,
  call: Invocation,
  optionNames: readonly OptionName[],
): Promise<ExaminedLab<FolderCase>> {
  const context = await readLabContext(folder, call, [...optionNames, ...DUMP_OPTIONS], {
    repeated: ["program"],
  });
  const { line, lab, expectedDumps } = context;
  checkOutputs(line);
  const suite = line.text("suite") ?? "published";
  const own = (command: string) => new UserProgram(command, timeoutOf(line));
  return {
    line,
    id: lab.id,
    suite,
    cases: lab.cases.map((one) => folderCase(lab, one)),
    commandOf: (program, { one }) => own(program).dumpCommand(one),
    crossLab: async () => (await import("../cross/cross_recorded_lab.ts")).folderCrossLab(context),
    async examinersOf(programs) {
      if (
        expectedDumps.reference === null &&
        lab.manifest === null &&
        lab.cases.some(needsRecording)
      ) {
        throw new UsageError(
          `${folder} has no recorded dumps; run assay record, or give --reference CMD`,
        );
      }
      const isAll = !context.isAdHocCase && suite === "published";
      if (isAll && !isServedLab(folder)) warnOfOrphanDumps("exam", folder, lab);
      // All programs share each expected dump, so it is read or generated only once.
      const expectedOf = cacheRecent(jobsOf(line), (one) => expectedDumps.of(one));
      return programs.map((program) => new RecordedLabProgram(context, own(program), expectedOf));
    },
  };
}

/** Caches the results of the latest `cases` cases. That is enough, because all programs run a case before the next one begins. */
function cacheRecent<T>(
  cases: number,
  make: (one: RecordedCase) => Promise<T>,
): (one: RecordedCase) => Promise<T> {
  const cached = new Map<RecordedCase, Promise<T>>();
  return (one) => {
    const made = cached.get(one) ?? make(one);
    cached.set(one, made);
    for (const oldest of cached.keys()) if (cached.size > cases) cached.delete(oldest);
    return made;
  };
}

/** A program under test in a recorded lab. */
export class RecordedLabProgram implements ConcludingExaminer<FolderCase> {
  readonly digests: ProgramDigests;
  private readonly program: UserProgram;
  private readonly context: RecordedLabContext;
  private readonly expectedOf: (one: RecordedCase) => Promise<ExpectedOutput>;

  constructor(
    context: RecordedLabContext,
    program: UserProgram,
    expectedOf = (one: RecordedCase) => context.expectedDumps.of(one),
  ) {
    this.program = program;
    this.digests = new ProgramDigests(program);
    this.context = context;
    this.expectedOf = expectedOf;
  }

  /** Examines the program on one case, outside an exam. */
  async examine(one: RecordedCase): Promise<Case> {
    return (await examineCase(this, folderCase(this.context.lab, one))).result;
  }

  async run({ one }: FolderCase) {
    const { context, program } = this;
    const command = program.dumpCommand(one);
    let expected: ExpectedOutput | null;
    try {
      expected = one.isRejected ? null : await this.expectedOf(one);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      const trouble = { kind: "oracle", message: error.message, stderr: "" } as const;
      return { command, trouble, seconds: null };
    }
    const start = performance.now();
    const dump = await program.dump(one);
    const seconds = (performance.now() - start) / 1000;
    if (expected === null) return { command, seconds, trouble: checkRejection(dump) };
    if (!Buffer.isBuffer(dump)) return { command, seconds, trouble: dump };
    const report = await checkRecordedDump(context, program, one, expected.dump, dump);
    const compareDigests = async () => {
      const isCovered = expected.digests !== null && !ignoresNothing(context.settings);
      const obstacle = isCovered
        ? "digests may include ignored fields"
        : context.expectedDumps.digestsFailure(one);
      const compared =
        obstacle === null
          ? await this.digests.compare(one, expected.digests, dump)
          : skippedComparison(obstacle);
      return { ...compared, command: program.digestsCommand(one) };
    };
    return { command, report, dump, seconds, compareDigests };
  }

  /** --digests is optional, but must work for all cases or none. Otherwise some steps would silently go unchecked. */
  recheck({ one }: FolderCase, result: Case): Case {
    const failure = this.digests.hasPrintedDigests ? this.digests.failureOf(one) : null;
    if (result.outcome !== "passed" || failure === null) return result;
    return { ...result, ...failedRunVerdict(this.program.digestsCommand(one), failure) };
  }

  /** Reruns the first failure to detect nondeterminism, and to see whether `assay bisect` can count the steps. */
  async conclude(
    results: readonly ExaminedCase<FolderCase>[],
    interruption: Interruption,
  ): Promise<ExamFindings> {
    const { context, program } = this;
    const facts = { versions: recordedVersions(context.lab), lacks: this.digests.lacks };
    const folder = (lacks_steps: boolean) => ({ ...folderInfoOf(context), lacks_steps });
    const failed = results.find(({ result }) => result.outcome === "failed" && result.report);
    if (failed === undefined || interruption.isOver) return { ...facts, folder: folder(false) };
    const { one } = failed.one;
    const nondeterminism = await detectNondeterminism(context, program, one, failed.result);
    const isCounted =
      interruption.isOver ||
      (await context.expectedDumps.digestsOf(one)) !== null ||
      (await digestsOfProgram(program, one)) !== null;
    const hasSteps = isCounted || (await this.showsEarlierState(one));
    return {
      ...facts,
      folder: { ...folder(!isCounted), ...(!hasSteps && { is_stepless: true }) },
      ...(nondeterminism && { differing_runs: nondeterminism }),
    };
  }

  /** Whether the program has --dump-after, and doesn't just ignore it. */
  private async showsEarlierState(one: RecordedCase): Promise<boolean> {
    if (one.input !== undefined) return false;
    const { context, program } = this;
    const [first, last] = [await program.dump(one, 0), await program.dump(one)];
    if (!Buffer.isBuffer(first) || !Buffer.isBuffer(last)) return false;
    return (await changedBetween(context.lab.layout, first, last, context.settings)) !== null;
  }
}
