import { capitalise } from "../../../base/text/sentences.ts";
import { AUTO } from "../../../labs/parts/auto_data.ts";
import type { CourseDifference } from "../../../labs/parts/course.ts";
import {
  IF_COURSE,
  IF_SPECIFICATION,
  RULE_STANCE_WORDS,
} from "../../../report/course/course_messages.ts";
import { examCommand, type ProgramUnderTest } from "../../../report/suggested_steps.ts";
import {
  type Block,
  type BlockLine,
  block,
  proseAround,
} from "../../../report/text_parts/block.ts";
import type { Exam } from "../../exam.ts";
import { departsFromCourse } from "../../verdict/score.ts";

/** Formats the command that runs the auto suite. The curl job gets a setting instead. */
export function autoCommand(examined: ProgramUnderTest, programs = [examined.program]): string {
  return examined.is_curl_job ? `SUITE=${AUTO}` : examCommand(examined, programs, AUTO);
}

/** Formats the --cross command, with placeholders for ports that Assay doesn't know. */
export function crossCommand(
  examined: ProgramUnderTest & Pick<Exam, "cross">,
  programs = [examined.program],
): string {
  const ports = programs[0] === "" ? ["./ONE_PORT"] : programs;
  const flags = examined.cross?.invariants === "fail" ? "--cross --invariants" : "--cross";
  return `${examCommand(examined, ports.length > 1 ? ports : [...ports, "./OTHER_PORT"], AUTO)} ${flags}`;
}

/** Suggests the two exams that go beyond the published hashes: --cross and the auto suite. */
export function describeNextExams(examined: ProgramUnderTest, programs?: string[]): BlockLine[] {
  return [
    proseAround(`${IF_COURSE}: `, crossCommand(examined, programs)),
    proseAround(`${IF_SPECIFICATION}, run the ${AUTO} suite: `, autoCommand(examined, programs)),
  ];
}

type ScoredProgram = ProgramUnderTest & Partial<Pick<Exam, "score">>;

/** Why failing programs may be correct under the course's rules. */
export interface Excuse {
  /** The programs, as the subject of a sentence. */
  readonly who: string;
  /** The course's stance on the programs' cause. */
  readonly difference: CourseDifference | undefined;
  /** Whether only digests are wrong, and all final states are correct. */
  readonly isOnlyDigests?: boolean;
}

/** Builds a log's `course` line. `programs` lists every program in the exam. */
export function excuseBlock(
  { who, difference, isOnlyDigests }: Excuse,
  examined: ScoredProgram,
  programs?: string[],
): Block {
  const usual = isOnlyDigests ? "which publishes no digests" : "whose rules differ from Assay's";
  const why = difference ? `which ${RULE_STANCE_WORDS[difference]}` : usual;
  const steps = isOnlyDigests ? listStepsToSkipDigests(examined) : [];
  const skip = steps.length > 0 ? `${steps.join(" and ")}, or ` : "";
  const advice = capitalise(`${skip}compare your ports instead`);
  const text = `${who} may be correct if you followed the course, ${why}. ${advice}: `;
  return block("course", proseAround(text, crossCommand(examined, programs)));
}

function listStepsToSkipDigests(examined: ScoredProgram): string[] {
  const { program, is_curl_job, required, score } = examined;
  const steps = required?.includes("--digests") ? ["stop requiring them"] : [];
  if (score?.suite.id === "published" && departsFromCourse(score)) return steps;
  if (is_curl_job) return [...steps, "set WITHOUT=digests"];
  return [...steps, program === "" ? "don't post the digests" : "add --without digests"];
}
