import { recordedVersions } from "../../recorded/judge_recorded.ts";
import type { RecordedCase } from "../../recorded/read_cases.ts";
import type { Case, Exam } from "../../report/exam/exam.ts";
import { examOf } from "../../report/exam/exam_of.ts";
import { artifactOf } from "../artifact.ts";
import { randomIn } from "../lab_folder/changing_dumps.ts";
import { examineCase } from "../lab_folder/exam_in_folder.ts";
import { folderOf } from "../lab_folder/folder_line.ts";
import { ProgramDigests } from "../lab_folder/program_digests.ts";
import { type DrawnFlags, flagText, shrinkFlags } from "./drawn_flags.ts";
import {
  compareEndings,
  endingOf,
  type FoundWay,
  type ProgramRuns,
  type RandomPlan,
  type RandomRuns,
} from "./random_runs.ts";

/** Ways to go wrong that are shrunk and reported for each program. All are counted. */
const REPORTED_WAYS = 5;

/** The exam of one program: a failed case for each way in which it goes wrong, with the smallest flags that still show it. */
export async function examOfRuns(
  plan: RandomPlan,
  { runs, isWhole, programs }: RandomRuns,
  index: number,
  seed: string,
): Promise<Exam> {
  const { asked, timeout } = plan;
  const program = plan.programs[index] as string;
  const { ways, agreed, both_failed, failure } = programs[index] as ProgramRuns;
  const digests = new ProgramDigests(program, timeout);
  const examined = (one: RecordedCase): Promise<Case> => {
    return examineCase(asked, { program, digests, timeout }, one);
  };
  // Flags as drawn show it more surely than the smallest ones: a map of two elements often keeps its order.
  let differing: Exam["differing_runs"] | null = null;
  for (const { flags } of ways.slice(0, REPORTED_WAYS)) {
    const one = caseOf(flags);
    differing ??= await randomIn(asked, program, one, await examined(one), timeout);
  }
  const cases: Case[] = [];
  const found: NonNullable<Exam["random"]>["found"] = [];
  let first: RecordedCase | null = null;
  for (const way of differing === null ? ways.slice(0, REPORTED_WAYS) : []) {
    const one = caseOf(await smallestFlags(plan, program, way));
    const { flags } = one;
    // Two ways may end in the same smallest flags.
    if (found.some((known) => known.flags === flags)) continue;
    first ??= one;
    cases.push({ ...(await examined(one)), name: `${asked.lab.id}/${one.name}` });
    found.push({ flags, runs: way.runs });
  }
  const lab = { ...asked.lab, cases: first === null ? [] : [first] };
  const facts = { program, lab: lab.id, suite: "random", versions: recordedVersions(lab) };
  const differed = ways.reduce((sum, way) => sum + way.runs, 0);
  return {
    ...examOf({ ...facts, assay: asked.line.assay }, cases, [], {
      artifact: artifactOf(program),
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

function caseOf(drawn: DrawnFlags): RecordedCase {
  const flags = flagText(drawn);
  return { name: flags === "" ? "without flags" : flags, flags };
}

function smallestFlags(
  plan: RandomPlan,
  program: string,
  { way, flags }: FoundWay,
): Promise<DrawnFlags> {
  const { asked, jobs, timeout } = plan;
  return shrinkFlags(flags, jobs, async (candidate) => {
    if (plan.isInterrupted()) return false;
    const text = flagText(candidate);
    const right = await endingOf(asked.right.reference ?? "", text, timeout);
    const actual = await endingOf(program, text, timeout);
    const comparison = await compareEndings(
      asked,
      program,
      { name: text, flags: text },
      right,
      actual,
    );
    return comparison.kind === "differ" && comparison.way === way;
  });
}
