import type { CaseVerdict } from "../../front_door/verdict/decide_case.ts";
import {
  decideSuite,
  EMPTY_TALLY,
  needsValidInput,
  type SuiteVerdict,
} from "../../front_door/verdict/decide_suite.ts";
import type { CaseOutputs } from "../../front_door/verdict/outputs.ts";
import {
  type ReadDigests,
  readDigestList,
  readDump,
  readHash,
} from "../../front_door/verdict/read_outputs.ts";
import type { DigestList } from "../../labs/any_lab.ts";
import type { RecordedCase } from "../../recorded/read_cases.ts";
import { type Collected, withUnknownFlag } from "./collect_scenario.ts";
import type { UserProgram } from "./user_program.ts";

/** Starts a program for each output of a case in a user's own lab. Decides nothing. */

interface CollectOptions {
  readonly wantsDigests: boolean;
  /** The number of steps, if it is known. */
  readonly steps?: number | undefined;
  /** False for a dump that is stored, because its ignored bytes may be uninitialised. */
  readonly isPerturbed?: boolean;
}

export interface CollectedCase extends Collected {
  /** The time of the start that gave the dump. */
  readonly seconds: number;
}

export async function collectCase(
  program: UserProgram,
  one: RecordedCase,
  { wantsDigests, steps, isPerturbed = true }: CollectOptions,
): Promise<CollectedCase> {
  const began = performance.now();
  const start = await program.startForDump(one, { isPerturbed });
  const seconds = (performance.now() - began) / 1000;
  const dump = start.kind === "output" ? start.stdout : null;
  const input = one.input && (one.isRejected ? "invalid" : "valid");
  const outputs: CaseOutputs = one.printsHash
    ? { required: "hash", hash: await readHash(start, null) }
    : { required: "dump", input, dump: await readDump(start) };
  const collected = { outputs, dump, digests: null };
  return {
    ...(wantsDigests ? await withDigests(program, one, collected, steps) : collected),
    seconds,
  };
}

/** Adds the digests to a case that gave a dump. */
export async function withDigests(
  program: UserProgram,
  one: RecordedCase,
  { outputs, dump }: Collected,
  steps?: number,
): Promise<Collected> {
  const read = dump && (await collectDigests(program, one, dump, steps));
  const startWith = (flag: string) => program.startWith(one, flag);
  return {
    outputs: await withUnknownFlag({ ...outputs, digests: read?.output }, startWith),
    dump,
    digests: read?.list ?? null,
  };
}

/** null if the case has no digests: it is an input file, for which a program gets no flags, or it seems to have no steps. */
export async function collectDigests(
  program: UserProgram,
  one: RecordedCase,
  dump: Uint8Array | null = null,
  steps: number | null = null,
): Promise<ReadDigests | null> {
  if (one.input !== undefined) return null;
  const start = await program.startWith(one, "--digests");
  const isEmpty = start.kind === "output" && start.stdout.length === 0;
  return isEmpty && steps === null ? null : readDigestList(start, dump, steps);
}

/** The digests that a program prints; null if it prints none, or none that can be read. */
export async function digestsOfProgram(
  program: UserProgram,
  one: RecordedCase,
): Promise<DigestList | null> {
  return (await collectDigests(program, one))?.list ?? null;
}

export function commandForCase(
  program: UserProgram,
  one: RecordedCase,
): (verdict: CaseVerdict) => string {
  return ({ shownBy }) =>
    shownBy === "digests" ? program.digestsCommand(one) : program.dumpCommand(one);
}

/** An unfinished program may reject some valid inputs, so several are tried. */
const MAX_VALID_INPUTS = 20;

/** Decides a lab's cases that have run. If their rejections lack a valid input, first runs the program on some of `all`. */
export async function decideWithValidInput(
  program: UserProgram,
  all: readonly RecordedCase[],
  outputs: readonly CaseOutputs[],
  before = EMPTY_TALLY,
): Promise<SuiteVerdict> {
  const verdict = decideSuite(outputs, before);
  const valid = all.filter(({ input, isRejected }) => input !== undefined && !isRejected);
  if (!needsValidInput(verdict.tally) || verdict.tally.compared.cases === valid.length)
    return verdict;
  const stride = Math.ceil(valid.length / MAX_VALID_INPUTS);
  let acceptsInput = false;
  for (const one of valid.filter((_, i) => i % stride === 0)) {
    const start = await program.startForDump(one);
    acceptsInput = start.kind === "output";
    if (start.kind === "output" || start.trouble.kind === "timed-out") break;
  }
  return decideSuite(outputs, { ...before, acceptsInput });
}
