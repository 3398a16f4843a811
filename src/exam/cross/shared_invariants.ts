import { LIMITS } from "../../base/limits.ts";
import { findDumpViolations } from "../../diagnose/check/violations.ts";
import { dumpParseError } from "../../dumps/layout/fields.ts";
import type { Scenario } from "../../labs/lab.ts";
import { assayFlagsOf } from "../../labs/scenario_flags.ts";
import type { Case, Cross } from "../exam.ts";
import { type Execution, givenOutput } from "../executions/outputs.ts";
import { readOptionalDump } from "../executions/read_outputs.ts";
import type { InvariantCheck } from "../invariant_check.ts";
import { TimeoutLimit } from "../verdict/timeouts.ts";
import type { PeerOutputs } from "./decide_cross.ts";

/**
 * Looks for bugs that all programs in a cross exam share, by checking the dump that they agree on
 * against the invariants that also hold under the course's rules.
 */

/** One program's results in a case, and a way to get its dump if they don't include it. */
export interface PeerDumpSource extends Pick<PeerOutputs, "outputs" | "traits"> {
  readonly dump: Uint8Array | null;
  readonly dumpCommand: string;
  /** Runs `dumpCommand`. Returns null if the exam was interrupted. */
  execute(): Promise<Execution | null>;
}

export class SharedInvariants {
  /** Separate from the exam's limit, because a hanging extra run must not stop the exam. */
  private readonly timeouts = new TimeoutLimit();

  /** Adds `cross.invariants` to a passed case. Never changes the outcome. */
  async check(scenario: Scenario, result: Case, sources: readonly PeerDumpSource[]): Promise<Case> {
    const { outcome, cross } = result;
    if (outcome !== "passed" || cross === undefined) return result;
    const invariants = await this.decide(scenario, cross, sources);
    return { ...result, cross: { ...cross, invariants } };
  }

  private async decide(
    scenario: Scenario,
    { outputs, baseline }: Cross,
    sources: readonly PeerDumpSource[],
  ): Promise<InvariantCheck> {
    // The course's rules aren't always safe under the faults that Assay's own flags add.
    if (assayFlagsOf(scenario).length > 0) return { result: "skipped", why: "other-flags" };
    const sha256 = outputs?.[0]?.sha256;
    // The hash identifies the dump as Assay's own, which satisfies every invariant.
    if (baseline !== undefined && sha256 === baseline.sha256) return { result: "held" };
    const dumped = sources.find((source) => givenOutput(source.outputs, "dump"));
    if (dumped?.dump) return judgeDump(scenario, dumped.dump, dumped.dumpCommand);

    const source = sources.find(({ traits }) => traits.probeResults["dump"] === "offered");
    if (source === undefined) return { result: "skipped", why: "no-dump" };
    const execution = this.timeouts.isReached ? null : await source.execute();
    if (execution === null) return { result: "skipped", why: "stopped" };
    const dump = await readOptionalDump(execution);
    this.timeouts.add({ required: "dump", dump });
    const command = source.dumpCommand;
    if (execution.kind === "output" && dump.kind === "given" && dump.sha256 === sha256)
      return judgeDump(scenario, execution.stdout, command);
    const detail =
      dump.kind === "failed" ? dump.failure.message : "the dump doesn't match the printed hash";
    return { result: "bad-dump", detail, command };
  }
}

function judgeDump({ lab, steps }: Scenario, dump: Uint8Array, command: string): InvariantCheck {
  const parseError = dumpParseError(lab.field_map, dump);
  if (parseError !== null)
    return { result: "bad-dump", detail: `the dump can't be parsed: ${parseError}`, command };
  if (dump.length > LIMITS.weighed_dump_bytes) return { result: "skipped", why: "too-large" };
  const excusable = [...(lab.course?.may_break ?? []), ...(lab.course?.all_ports_may_break ?? [])];
  const violations = findDumpViolations(lab, dump);
  const ids = violations.map(({ invariant }) => invariant).filter((id) => excusable.includes(id));
  const excused = ids.length > 0 ? { excused: ids } : {};
  const broken = violations.find(({ invariant }) => !excusable.includes(invariant));
  if (broken === undefined) return { result: "held", ...excused };
  const [detail = ""] = broken.details;
  return { result: "broken", ...excused, invariant: broken.invariant, detail, command, steps };
}

/** Whether a case's extra run was cut off or never started. */
export function isCheckStopped({ cross }: Case): boolean {
  return cross?.invariants?.result === "skipped" && cross.invariants.why === "stopped";
}
