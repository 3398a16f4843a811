import {
  DUMP_FILE,
  DUMP_PLACEHOLDER,
  needsDumpFlag,
  type OutputTraits,
  withDumpPath,
  writesFile,
} from "../../recorded/case_output.ts";
import { copyName } from "../../recorded/input_cases.ts";
import { withInputFile } from "../../recorded/input_command.ts";
import type { Exam } from "../../report/exam/exam.ts";
import { type CaseKind, failureOf } from "../verdict/ending.ts";
import {
  badOutput,
  type CaseOutputs,
  type GivenOutput,
  OUTPUT_NAMES,
  type Start,
} from "../verdict/outputs.ts";
import { SWITCHES, uninitialisedMemory } from "../verdict/perturbation.ts";
import type { PlannedStart } from "../verdict/start_plan.ts";
import type { PostedStart, PostedSuite, StartRequest } from "./posted_suite.ts";

/** The starts that exams in all kinds of lab ask for, and how to read them. */

/** A case by its position in the suite. */
export interface NumberedCase extends Pick<StartRequest, "flags" | "input">, OutputTraits {
  readonly index: number;
}

export function startName(index: number, output: string): string {
  return `${index}.${output}`;
}

export function requestFor(one: NumberedCase, output: string, flag = `--${output}`): StartRequest {
  const { index, flags, input, hasFormerRules } = one;
  return {
    name: startName(index, output),
    flags: `${flags} ${flag}`.trim(),
    input,
    hasFormerRules,
  };
}

export function dumpRequest({ program }: PostedSuite, one: NumberedCase): StartRequest {
  const flag = needsDumpFlag(program, one) ? "--dump" : "";
  return { ...requestFor(one, "dump", flag), readsFile: writesFile(program, one) };
}

/** A command that the user can paste to repeat a start. */
export function commandOf({ program }: PostedSuite, request: Omit<StartRequest, "name">): string {
  const command =
    `${program.replaceAll(DUMP_PLACEHOLDER, DUMP_FILE)} ${withDumpPath(request)}`.trim();
  return request.input ? withInputFile(command, copyName(request.input)) : command;
}

/** `stdout` may be only the beginning of the output. */
export function asStart({ code, stderr, output }: PostedStart, one: CaseKind = {}): Start {
  const ending = { code, signal: null };
  const trouble = failureOf(ending, stderr, one);
  const printed = { stdout: output?.head ?? new Uint8Array(), size: output ? output.size : 0 };
  if (trouble !== null) return { kind: "trouble", trouble, ending, ...printed };
  if (output === null && !one.isRejected) {
    const message = `the program wrote no file at ${DUMP_PLACEHOLDER}; expected its dump there. Only assay exam reads a folder`;
    return { kind: "trouble", trouble: badOutput(message, stderr) };
  }
  return { kind: "output", stderr, sha256: output?.sha256, ...printed };
}

/** The hash of a case whose start quietly printed just the expected one; else null. Most cases need only this look-up. */
export function expectedHashIn(
  posted: PostedSuite,
  index: number,
  sha256: string,
): GivenOutput | null {
  const { code, stderr, output } = posted.find(startName(index, "hash")) ?? {};
  if (code !== 0 || stderr !== "" || output?.size !== sha256.length) return null;
  for (let at = 0; at < sha256.length; at++)
    if (output.head[at] !== sha256.charCodeAt(at)) return null;
  return { kind: "given", sha256, isExpected: true, text: sha256 };
}

/** The instruction for a start of the plan. */
export function plannedRequest(
  posted: PostedSuite,
  numbered: NumberedCase,
  { name, flags, output, isPerturbed }: PlannedStart,
): StartRequest {
  const one = { ...numbered, flags };
  const request =
    output === "dump"
      ? dumpRequest(posted, one)
      : requestFor(one, name, output === "digests" ? "--digests" : "");
  return { ...request, name: startName(one.index, name), isPerturbed };
}

/** A client that isn't a job chooses its parts itself, so it offers each that it posts. */
export function withPostedParts(posted: PostedSuite, outputs: CaseOutputs): CaseOutputs {
  if (posted.isJob) return outputs;
  const [hash, dump, digests] = OUTPUT_NAMES.map((name) => {
    const output = outputs[name];
    return output?.kind === "failed" ? { ...output, isDeclined: false } : output;
  });
  return { ...outputs, hash, dump, digests };
}

/** Has a job repeat a start with and without perturbed memory. The result is a part of a report, and empty if all runs agree, including the one that failed. */
export function findDifferingRuns(
  posted: PostedSuite,
  request: StartRequest,
): Pick<Exam, "differing_runs"> {
  const settings = [true, false, ...SWITCHES];
  const reruns = settings.map((isPerturbed, i) =>
    posted.start({ ...request, name: `${request.name}.${i}`, isPerturbed }),
  );
  if (reruns.includes(undefined)) return {};
  const hashOf = (start?: PostedStart) => (start?.code === 0 ? start.output?.sha256 : undefined);
  const answers = reruns.map(hashOf);
  const failed = posted.find(request.name) ?? reruns[0];
  if (answers.every((answer) => answer === hashOf(failed))) return {};
  const command = commandOf(posted, request);
  const [perturbed, plain] = answers;
  if (
    perturbed !== plain &&
    settings.every((isPerturbed, i) => answers[i] === (isPerturbed ? perturbed : plain))
  )
    return { differing_runs: uninitialisedMemory(command) };
  const message = "the program is nondeterministic: runs of the same command give different output";
  return { differing_runs: { message, command } };
}
