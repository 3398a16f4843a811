import type { CustomCase } from "../../../custom_labs/cases/read_cases.ts";
import type { Case, Exam } from "../../../exam/exam.ts";
import type { ProgramTraits } from "../../../exam/verdict/decide_case.ts";
import { summarizeTally } from "../../../exam/verdict/decide_suite.ts";
import { CustomLabProgram } from "../../examiner/exam_custom_lab.ts";
import type { ExaminedCase } from "../../examiner/examine.ts";
import { examOfFolder } from "../../lab_folder/folder_report.ts";
import { caseOfFlags, folderInfoOf } from "../../lab_folder/lab_context.ts";
import { detectNondeterminism } from "../../lab_folder/nondeterminism.ts";
import { inPhase } from "../../output/terminal/status_line.ts";
import { collectCase } from "../../program/collect_case.ts";
import type { UserProgram } from "../../program/user_program.ts";
import { type DrawnFlags, flagText, shrinkFlags } from "./drawn_flags.ts";
import {
  classifyRun,
  collectRun,
  type FailureGroup,
  type ProgramRuns,
  type RandomPlan,
  type RandomRuns,
} from "./random_runs.ts";

/** How many failure groups are shrunk and reported for each program. All are counted. */
const MAX_REPORTED_GROUPS = 5;

const REJECTED_NOTE =
  "the reference rejects these flags, so the program should exit with an error too";

/** Builds one program's exam, with a shrunk case for each reported failure group. */
export async function examOfRuns(
  plan: RandomPlan,
  { runs, isWhole, programs }: RandomRuns,
  index: number,
  seed: string,
): Promise<Exam> {
  const { context } = plan;
  const program = plan.programs[index] as UserProgram;
  const { groups, agreed, both_failed, failure, tally } = programs[index] as ProgramRuns;
  const examined = new CustomLabProgram(context, program);
  // Check for nondeterminism before shrinking: a hash map with few elements often keeps its order.
  let differing: Exam["differing_runs"] | null = null;
  for (const group of groups.slice(0, MAX_REPORTED_GROUPS)) {
    const testCase = caseOfFlags(flagText(group.flags), plan.context.lab);
    const again = await examineAgain(plan, examined, program, group, tally);
    const differingRuns = await detectNondeterminism(context, program, testCase, again);
    if (!plan.isInterrupted()) differing = differingRuns;
    if (differing !== null) break;
  }
  const cases: Case[] = [];
  const failingFlags: NonNullable<Exam["random"]>["found"] = [];
  let first: CustomCase | null = null;
  for (const group of differing === null ? groups.slice(0, MAX_REPORTED_GROUPS) : []) {
    const { testCase, result } = await smallestCase(plan, examined, program, group, tally);
    const { flags } = testCase;
    // Skip a group that shrinks to the same flags as an earlier one.
    if (failingFlags.some((known) => known.flags === flags)) continue;
    first ??= testCase;
    cases.push(group.failsToReject ? { ...result, note: REJECTED_NOTE } : result);
    failingFlags.push({
      flags,
      runs: group.runs,
      ...(group.failsToReject && { is_rejected: true }),
    });
  }
  const lab = { ...context.lab, cases: first === null ? [] : [first] };
  const differed = groups.reduce((sum, group) => sum + group.runs, 0);
  return {
    ...examOfFolder(context, program, "random", cases, {
      ...summarizeTally(tally),
      folder: folderInfoOf({ ...context, lab }),
      ...(differing && { differing_runs: differing }),
    }),
    random: {
      seed,
      runs,
      is_whole: isWhole,
      agreed,
      both_failed,
      failure,
      differed,
      ways: groups.length,
      found: failingFlags,
    },
  };
}

/** Shrinks and examines a group's failure. After a signal, falls back to the group's first run. */
async function smallestCase(
  plan: RandomPlan,
  examined: CustomLabProgram,
  program: UserProgram,
  group: FailureGroup,
  traits: ProgramTraits,
): Promise<ExaminedCase<CustomCase>> {
  const { lab } = plan.context;
  const flags = await inPhase("shrinking", () => smallestFlags(plan, program, group, traits));
  const testCase = caseOfFlags(flagText(flags), lab);
  const result = await examineAgain(plan, examined, program, { ...group, flags }, traits);
  if (!plan.isInterrupted()) return { testCase, result };
  const first = caseOfFlags(flagText(group.flags), lab);
  return { testCase: first, result: examined.caseOf(first, group.outputs, traits) };
}

async function examineAgain(
  plan: RandomPlan,
  examined: CustomLabProgram,
  program: UserProgram,
  { flags, failsToReject }: FailureGroup,
  traits: ProgramTraits,
): Promise<Case> {
  const testCase = caseOfFlags(flagText(flags), plan.context.lab);
  if (!failsToReject) return examined.examine(testCase, traits);
  // An exam would stop at the reference's error, without running the program.
  const { outputs } = await collectCase(program, testCase, { wantsDigests: false });
  return examined.caseOf(testCase, outputs, traits);
}

function smallestFlags(
  plan: RandomPlan,
  program: UserProgram,
  { signature, place, flags }: FailureGroup,
  traits: ProgramTraits,
): Promise<DrawnFlags> {
  return shrinkFlags(flags, plan.jobs, async (candidate) => {
    const [run] = (await collectRun(plan, [program], candidate)) ?? [];
    const comparison = run && classifyRun(run, traits);
    return (
      comparison?.kind === "differ" &&
      comparison.signature === signature &&
      (place === undefined || comparison.place === place)
    );
  });
}
