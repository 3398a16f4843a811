import { bareFlagsOf } from "../../labs/scenario_flags.ts";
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
  /** Whether it didn't, because the program's answer names all its arguments, for example. */
  readonly probesEveryCase?: boolean;
}

function bareStartsOf({ outputs }: PlannedCase): StartName[] {
  return outputs.includes("dump")
    ? ["bare", "bare-unknown", "bare-dump"]
    : ["bare", "bare-unknown"];
}

/** The starts that a case needs next, or its outputs if it needs no more. */
export function planCase(
  one: PlannedCase,
  starts: CaseStarts,
  { isAtOnce = false, probed, probesEveryCase }: PlanOptions,
): PlannedStart[] | CaseOutputs {
  const unstarted = (names: readonly StartName[]) =>
    names.filter((name) => !(name in starts)).map((name) => plannedStart(one, name));
  const [leading] = unstarted(one.outputs.slice(0, 1));
  if (leading !== undefined) return [leading];
  if (hasHung(starts[one.outputs[0] as OutputName])) return outputsOf(one, starts, probed);
  const atOnce: StartName[] = [...one.outputs, ...(one.isProbe ? bareStartsOf(one) : [])];
  if ((probed === undefined || probesEveryCase) && one.outputs.length > 1) atOnce.push("unknown");
  const together = isAtOnce ? unstarted(atOnce) : [];
  if (together.length > 0) return together;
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
  if (one.isProbe) yield* bareStartsOf(one);
  if (one.dumpsIfWrong && hash?.kind === "given" && hash.isExpected === false) yield "dump";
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
  if (["not-started", "oracle"].includes(hash.failure.kind)) return;
  yield* ["bare", "bare-unknown"] as const;
  if (dump !== undefined) yield "bare-dump";
}

function hasHung(result: StartResult | null | undefined): boolean {
  return result?.start.kind === "trouble" && result.start.trouble.kind === "timed-out";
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

interface CollectorOptions extends Pick<PlanOptions, "isAtOnce"> {
  /** The optional outputs that the program is never asked for. */
  readonly without?: readonly string[] | undefined;
}

/** Follows the plan in the cases of one program. */
export class OutputCollector {
  private readonly isAtOnce: boolean;
  private probed: CaseStarts | undefined;
  private probesEveryCase = false;
  private readonly without: readonly string[];

  constructor({ isAtOnce = false, without = [] }: CollectorOptions = {}) {
    this.without = without;
    this.isAtOnce = isAtOnce;
  }

  /** `known` are the starts that the case already had. */
  async collect(
    wanted: PlannedCase,
    run: Starter,
    known: CaseStarts = {},
  ): Promise<{ readonly outputs: CaseOutputs; readonly starts: CaseStarts }> {
    const outputs = wanted.outputs.filter(
      (name) => name === wanted.required || !this.without.includes(name),
    );
    const one = { ...wanted, outputs };
    const starts = { ...known };
    for (;;) {
      const { isAtOnce, probed, probesEveryCase } = this;
      const next = planCase(one, starts, { isAtOnce, probed, probesEveryCase });
      if (!Array.isArray(next)) return { outputs: next, starts };
      for (const planned of next) starts[planned.name] = await run(planned, starts);
      if (!("unknown" in starts)) continue;
      this.probed ??= starts;
      this.probesEveryCase ||= this.probed !== starts;
    }
  }
}
