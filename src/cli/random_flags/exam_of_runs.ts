import type { RecordedCase } from "../../diagnose/recorded/read_cases.ts";
import type { Case, Exam } from "../../report/exam/exam.ts";
import { RecordedLabProgram } from "../exam/exam_recorded_lab.ts";
import { randomIn } from "../lab_folder/changing_dumps.ts";
import { caseOfFlags, folderOf } from "../lab_folder/folder_line.ts";
import { examOfFolder } from "../lab_folder/folder_report.ts";
import type { OwnProgram } from "../program/own_program.ts";
import { type DrawnFlags, flagText, shrinkFlags } from "./drawn_flags.ts";
import {
  compareRun,
  type FoundWay,
  type ProgramRuns,
  type RandomPlan,
  type RandomRuns,
} from "./random_runs.ts";

/** How many failure groups are shrunk and reported for each program. All are counted. */
const REPORTED_WAYS = 5;

/** The exam of one program: a failed case for each failure group, with the smallest flags that still reproduce it. */
export async function examOfRuns(
  plan: RandomPlan,
  { runs, isWhole, programs }: RandomRuns,
  index: number,
  seed: string,
): Promise<Exam> {
  const { context: asked } = plan;
  const program = plan.programs[index] as OwnProgram;
  const { groups: ways, agreed, both_failed, failure } = programs[index] as ProgramRuns;
  const examined = new RecordedLabProgram(asked, program);
  // The original flags reveal nondeterminism better than shrunk ones: a map of two elements often keeps its order.
  let differing: Exam["differing_runs"] | null = null;
  for (const { flags } of ways.slice(0, REPORTED_WAYS)) {
    const one = caseOfFlags(flagText(flags));
    differing ??= await randomIn(asked, program, one, await examined.examine(one));
  }
  const cases: Case[] = [];
  const found: NonNullable<Exam["random"]>["found"] = [];
  let first: RecordedCase | null = null;
  for (const way of differing === null ? ways.slice(0, REPORTED_WAYS) : []) {
    const one = caseOfFlags(flagText(await smallestFlags(plan, program, way)));
    const { flags } = one;
    // Two groups may shrink to the same flags.
    if (found.some((known) => known.flags === flags)) continue;
    first ??= one;
    cases.push(await examined.examine(one));
    found.push({ flags, runs: way.runs });
  }
  const lab = { ...asked.lab, cases: first === null ? [] : [first] };
  const differed = ways.reduce((sum, way) => sum + way.runs, 0);
  return {
    ...examOfFolder(asked, program, "random", cases, {
      folder: folderOf({ ...asked, lab }),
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
      ways: ways.length,
      found,
    },
  };
}

function smallestFlags(
  plan: RandomPlan,
  program: OwnProgram,
  { signature: way, place, flags }: FoundWay,
): Promise<DrawnFlags> {
  return shrinkFlags(flags, plan.jobs, async (candidate) => {
    if (plan.isInterrupted()) return false;
    const [comparison] = await compareRun(plan, [program], candidate);
    return (
      comparison?.kind === "differ" &&
      comparison.signature === way &&
      (place === undefined || comparison.place === place)
    );
  });
}
