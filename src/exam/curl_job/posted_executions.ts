import {
  DUMP_PLACEHOLDER,
  needsDumpFlag,
  type OutputTraits,
  withDumpPath,
  writesFile,
} from "../../custom_labs/cases/case_output.ts";
import { printedCopyName } from "../../custom_labs/inputs/input_cases.ts";
import { withInputFile } from "../../custom_labs/inputs/input_command.ts";
import { chooseFileName, DUMP_FILE } from "../../report/text_parts/printed_files.ts";
import type { Exam } from "../exam.ts";
import { type CaseKind, classifyRunFailure, SHELL } from "../executions/ending.ts";
import type { PlannedExecution } from "../executions/execution_plan.ts";
import {
  badOutput,
  type CaseOutputs,
  type Execution,
  type GivenOutput,
  OUTPUT_NAMES,
} from "../executions/outputs.ts";
import type { SuiteTally } from "../verdict/decide_suite.ts";
import { SWITCHES, uninitialisedMemory } from "../verdict/perturbation.ts";
import type { ExecutionRequest, PostedExecution, PostedSuite } from "./posted_suite.ts";

/** Requests and reads the executions that an exam needs, in any kind of lab. */

export interface NumberedCase extends Pick<ExecutionRequest, "flags" | "input">, OutputTraits {
  readonly index: number;
}

export function executionName(index: number, output: string): string {
  return `${index}.${output}`;
}

export function requestFor(
  testCase: NumberedCase,
  output: string,
  flag = `--${output}`,
): ExecutionRequest {
  const { index, flags, input, hasFormerRules } = testCase;
  return {
    name: executionName(index, output),
    flags: `${flags} ${flag}`.trim(),
    input,
    hasFormerRules,
  };
}

export function dumpRequest({ program }: PostedSuite, testCase: NumberedCase): ExecutionRequest {
  const flag = needsDumpFlag(program, testCase) ? "--dump" : "";
  return { ...requestFor(testCase, "dump", flag), readsFile: writesFile(program, testCase) };
}

/** Builds a command that the user can paste to repeat an execution. */
export function formatExecutionCommand(
  { program, namedFiles }: Pick<PostedSuite, "program" | "namedFiles">,
  request: Omit<ExecutionRequest, "name">,
): string {
  const file = chooseFileName(DUMP_FILE, namedFiles);
  const command =
    `${program.replaceAll(DUMP_PLACEHOLDER, file)} ${withDumpPath(request, file)}`.trim();
  return request.input
    ? withInputFile(command, printedCopyName(request.input, namedFiles))
    : command;
}

/** Converts a posted execution. The result's `stdout` may be only the start of the output. */
export function toExecution(
  { code, stderr, output }: PostedExecution,
  caseKind: CaseKind = {},
): Execution {
  const ending = { code, signal: null };
  const trouble = classifyRunFailure(ending, stderr, caseKind);
  const printed = { stdout: output?.head ?? new Uint8Array(), size: output ? output.size : 0 };
  const isOverlong = code === SHELL.overlong;
  if (trouble !== null) return { kind: "trouble", trouble, ending, isOverlong, ...printed };
  if (output === null && !caseKind.isRejected) {
    const message = `the program wrote no file at ${DUMP_PLACEHOLDER} (only assay exam can read a folder there)`;
    return { kind: "trouble", trouble: badOutput(message, stderr) };
  }
  return { kind: "output", stderr, sha256: output?.sha256, ...printed };
}

/**
 * A fast path that settles most cases. Returns the hash if the execution printed exactly the
 * expected one and nothing on stderr, and null otherwise.
 */
export function expectedHashIn(
  posted: PostedSuite,
  index: number,
  sha256: string,
): GivenOutput | null {
  const { code, stderr, output } = posted.find(executionName(index, "hash")) ?? {};
  if (code !== 0 || stderr !== "" || output?.size !== sha256.length) return null;
  for (let at = 0; at < sha256.length; at++)
    if (output.head[at] !== sha256.charCodeAt(at)) return null;
  return { kind: "given", sha256, isExpected: true, text: sha256 };
}

export function plannedRequest(
  posted: PostedSuite,
  numbered: NumberedCase,
  { name, flags, output, isPerturbed }: PlannedExecution,
): ExecutionRequest {
  const testCase = { ...numbered, flags };
  const request =
    output === "dump"
      ? dumpRequest(posted, testCase)
      : requestFor(testCase, name, output === "digests" ? "--digests" : "");
  return { ...request, name: executionName(testCase.index, name), isPerturbed };
}

/**
 * Clients other than the curl job post only outputs that they support, so treat a failed output as
 * a failure, never as a declined flag.
 */
export function withPostedParts(posted: PostedSuite, outputs: CaseOutputs): CaseOutputs {
  if (posted.isJob) return outputs;
  const [hash, dump, digests] = OUTPUT_NAMES.map((name) => {
    const output = outputs[name];
    return output?.kind === "failed" ? { ...output, isDeclined: false } : output;
  });
  return { ...outputs, hash, dump, digests };
}

/** Other clients choose their program's flags, so they need no advice to exclude one. */
export function withPostedFlags(posted: PostedSuite, tally: SuiteTally): SuiteTally {
  return posted.isJob ? tally : { ...tally, unusableFlags: [] };
}

/**
 * Has the job repeat an execution with and without perturbed memory. Returns the `differing_runs`
 * field, unless all runs match the original one.
 */
export function findDifferingJobRuns(
  posted: PostedSuite,
  request: ExecutionRequest,
  command = formatExecutionCommand(posted, request),
): Pick<Exam, "differing_runs"> {
  const settings = [true, false, ...SWITCHES];
  const reruns = settings.map((isPerturbed, i) =>
    posted.execute({ ...request, name: `${request.name}.${i}`, isPerturbed }),
  );
  if (reruns.includes(undefined)) return {};
  const hashOf = (execution?: PostedExecution) =>
    execution?.code === 0 ? execution.output?.sha256 : undefined;
  const answers = reruns.map(hashOf);
  const failed = posted.find(request.name) ?? reruns[0];
  if (answers.every((answer) => answer === hashOf(failed))) return {};
  const [perturbed, plain] = answers;
  if (
    perturbed !== plain &&
    settings.every((isPerturbed, i) => answers[i] === (isPerturbed ? perturbed : plain))
  )
    return { differing_runs: uninitialisedMemory(command) };
  const message = "the program is nondeterministic: runs of the same command give different output";
  return { differing_runs: { message, command } };
}
