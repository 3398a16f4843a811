import type { OutputName } from "../../report/exam/exam.ts";
import { UNKNOWN_FLAG } from "./answers.ts";
import {
  type CaseStarts,
  isDoubtful,
  isDumpDue,
  outputsOf,
  type PlannedCase,
  REPEATS,
  type StartName,
  type StartResult,
} from "./case_starts.ts";
import { type CaseOutputs, hasState, isDeclined } from "./outputs.ts";
import { bareFlagsOf } from "./scenario_flags.ts";

/** Says which starts a case needs. The command line runs them, and the Worker turns them into a job's instructions. */

export interface PlannedStart {
  readonly name: StartName;
  /** Without the flag for `output`, which depends on the program's command. */
  readonly flags: string;
  /** The output to ask for and read; null if only the program's reaction matters. */
  readonly output: OutputName | null;
  readonly isPerturbed: boolean;
}

interface PlanOptions {
  /** Whether to ask at once for all that a pass needs, because each round is a request. */
  readonly isAtOnce?: boolean;
  /** An earlier case with a start for an unknown flag. One such start settles most doubts in all cases. */
  readonly probed?: CaseStarts | undefined;
}

const BARE_STARTS = ["bare", "bare-unknown", "bare-dump"] as const;

/** The starts that a case needs next, or its outputs if it needs no more. */
export function planCase(
  one: PlannedCase,
  starts: CaseStarts,
  { isAtOnce = false, probed }: PlanOptions,
): PlannedStart[] | CaseOutputs {
  const unstarted = (names: readonly StartName[]) =>
    names.filter((name) => !(name in starts)).map((name) => plannedStart(one, name));
  const atOnce: StartName[] = [...one.outputs, ...(one.isProbe ? BARE_STARTS : [])];
  if (probed === undefined && one.outputs.length > 1) atOnce.push("unknown");
  const first = unstarted(isAtOnce ? atOnce : one.outputs.slice(0, 1));
  if (first.length > 0) return first;
  const outputs = outputsOf(one, starts, probed);
  const next = unstarted([...followingStarts(one, starts, outputs)]);
  if (next.length === 0) return outputs;
  return isAtOnce ? next : next.slice(0, 1);
}

function* followingStarts(
  one: PlannedCase,
  starts: CaseStarts,
  outputs: CaseOutputs,
): Generator<StartName> {
  const { hash, dump, flags = [] } = outputs;
  if (one.outputs.some((name) => wasKilled(starts[name]) && !isDeclined(outputs[name]))) return;
  if (one.isProbe) yield* BARE_STARTS;
  if (one.dumpsIfWrong && hash?.kind === "given" && !hash.isExpected) yield "dump";
  const isDue = { dump: isDumpDue(one, hash), digests: hasState(outputs) };
  for (const name of ["dump", "digests"] as const) {
    if (!isDue[name] || !one.outputs.includes(name)) continue;
    yield name;
    if (isDoubtful(one, starts, name) && !isDeclined(outputs[name])) yield "unknown";
  }
  // In a user's own lab, every start for the state has perturbed memory, and the exam repeats a failure itself.
  if (one.scenario && dump?.kind === "given" && dump.isExpected) {
    // The start for the hash has the perturbed memory, so a program without a hash needs another.
    if (isDeclined(hash)) yield "perturbed";
    // A nondeterministic program's dump may be correct by chance.
    if (hash?.kind === "given" && !hash.isExpected && !hash.varies) yield* REPEATS;
  }
  if (hash?.kind !== "failed" || hasState(outputs) || flags.length === 0 || one.isLarge) return;
  if (["timed-out", "not-started", "oracle"].includes(hash.failure.kind)) return;
  yield* ["bare", "bare-unknown"] as const;
  if (dump !== undefined) yield "bare-dump";
}

/** Ctrl-C or a lack of memory ended the start. That is no answer to a flag, and the user shouldn't wait for more starts. */
function wasKilled(result: StartResult | null | undefined): boolean {
  return result?.start.kind === "trouble" && result.start.ending?.signal === "SIGKILL";
}

export function plannedStart(one: PlannedCase, name: StartName): PlannedStart {
  const isPerturbed = name === one.outputs[0] || name === "perturbed";
  const start = (output: OutputName | null, flags = one.flags) => ({
    name,
    flags,
    output,
    isPerturbed,
  });
  const bare = () => (one.scenario ? bareFlagsOf(one.scenario) : one.flags);
  switch (name) {
    case "dump":
    case "perturbed":
      return start("dump");
    case "digests":
      return start("digests");
    case "unknown":
      return start(null, `${one.flags} ${UNKNOWN_FLAG}`.trim());
    case "bare":
      return start(null, bare());
    case "bare-dump":
      return start(null, `${bare()} --dump`);
    case "bare-unknown":
      return start(null, `${bare()} ${UNKNOWN_FLAG} 1`);
    default:
      return start("hash");
  }
}

/** Starts the program or looks up a posted result, and reads and compares the output. null if there is no such result. */
export type Starter = (planned: PlannedStart, before: CaseStarts) => Promise<StartResult | null>;

/** Follows the plan in the cases of one program. */
export class OutputCollector {
  private readonly isAtOnce: boolean;
  private probed: CaseStarts | undefined;

  constructor({ isAtOnce = false } = {}) {
    this.isAtOnce = isAtOnce;
  }

  /** `known` are the starts that the case already had. */
  async collect(
    one: PlannedCase,
    run: Starter,
    known: CaseStarts = {},
  ): Promise<{ readonly outputs: CaseOutputs; readonly starts: CaseStarts }> {
    const starts = { ...known };
    for (;;) {
      const next = planCase(one, starts, { isAtOnce: this.isAtOnce, probed: this.probed });
      if (!Array.isArray(next)) return { outputs: next, starts };
      for (const planned of next) starts[planned.name] = await run(planned, starts);
      if ("unknown" in starts) this.probed ??= starts;
    }
  }
}
