import { runInSlices } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { detectKeyReordering } from "../../diagnose/dump/difference_shape.ts";
import { firstWithHash, nearbyDumps } from "../../diagnose/dump/dump_of_hash.ts";
import { dumpsInOtherOrders } from "../../diagnose/dump/key_orders.ts";
import { observeStep } from "../../diagnose/events/observed_step.ts";
import { countCauses } from "../../diagnose/hypotheses/equivalence_classes.ts";
import { afterStep } from "../../labs/define.ts";
import type { Scenario } from "../../labs/lab.ts";
import { diagnosisDocument } from "../../report/diagnosis/diagnosis_messages.ts";
import type { Report } from "../../report/schema.ts";
import { type Capabilities, lacks } from "../executions/capabilities.ts";
import { chooseRuns } from "./choose_runs.ts";
import { findStateContext } from "./divergence_context.ts";
import { stateDivergence } from "./divergence_messages.ts";
import type { ProgramProbe, ReproducibleDivergence } from "./program_probe.ts";
import {
  describeActions,
  describeReorderedHash,
  findFirstRule,
  hashDivergence,
  initialStateDivergence,
} from "./shorter_run_messages.ts";
import { findWrongRunLength, type WrongRunLength } from "./wrong_length.ts";

/**
 * Finds the step at which each of a few failing runs goes wrong, by rerunning it with fewer steps.
 */
export async function findWrongSteps(
  failing: readonly Scenario[],
  capabilities: Capabilities,
  probe: ProgramProbe,
): Promise<Map<Scenario, ReproducibleDivergence>> {
  const runs: WrongRun[] = [];
  for (const scenario of await chooseRuns(failing, capabilities, probe)) {
    const wrongLength = await findWrongRunLength(scenario, probe);
    if (wrongLength === null) continue;
    const printed = lacks(capabilities, "dump")
      ? null
      : await probe.dump(wrongLength.wrong, "--dump");
    runs.push({ ...wrongLength, scenario, printed });
  }
  const steps = new Map<Scenario, ReproducibleDivergence>();
  for (const run of probe.isPending?.() ? [] : runs)
    steps.set(run.wrong, await describeStep(run, capabilities, probe));
  return steps;
}

interface WrongRun extends WrongRunLength {
  /** The run at its full length. */
  readonly scenario: Scenario;
  /** The program's dump at the wrong length. */
  readonly printed: Uint8Array | null;
}

async function describeStep(
  run: WrongRun,
  capabilities: Capabilities,
  probe: ProgramProbe,
): Promise<ReproducibleDivergence> {
  const { scenario, wrong, right, printed, sha256 } = run;
  const { lab, steps } = wrong;
  const step = await runInSlices(observeStep(scenario, steps), probe.runContext);
  const isPrinted = printed !== null && (await sha256Hex(printed)) === sha256;
  const reordered = isPrinted
    ? null
    : await firstWithHash(dumpsInOtherOrders(lab.field_map, step.after), sha256);
  const dump = isPrinted
    ? printed
    : (reordered ?? (await firstWithHash(nearbyDumps(lab.field_map, step), sha256)));
  const state = steps === 0 ? wrong : afterStep(wrong, String(steps - 1));
  const report = dump && (await probe.check(state, dump, "bugs"));
  const node = report?.first_divergence?.node ?? null;
  const events = steps === 0 ? [] : describeActions(lab, step, node);
  const ofField =
    report &&
    stateDivergence(lab, report, "", {
      ...findStateContext(state, report, capabilities),
      listedEvents: events,
    });
  const ofDump = ofField && steps === 0 ? initialStateDivergence(lab, ofField) : ofField;
  const described = ofDump ?? hashDivergence(wrong, step, capabilities["events"] === "offered");
  const source = ofField && !isPrinted ? " Assay inferred this from your hash." : "";
  const commandOf = ({ flags }: Scenario) =>
    `${probe.program} ${flags}${lacks(capabilities, "hash") ? " --dump" : ""}`;
  // Diagnose only reordered keys. Other causes could fit one short dump by chance.
  const diagnosis = reordered && diagnoseOrder(wrong, step.after, reordered);
  const event_rule = steps === 0 ? null : findFirstRule(lab, step, node);
  const isOfElection =
    steps > 0 &&
    described.stateOnly &&
    lab.course?.isInFirstElection?.(step.nodes, report?.first_divergence ?? null);
  const shorter_runs = {
    step: steps === 0 ? null : steps - 1,
    step_name: lab.step_name,
    is_first: run.isFirst,
    ...(isOfElection && { is_first_election: true as const }),
    right: right && commandOf(right),
    wrong: commandOf(wrong),
    expected_sha256: await sha256Hex(step.after),
    events,
    ...(event_rule && { event_rule }),
    ...(ofField && report && { report: { ...report, diagnosis } }),
  };
  const divergence = {
    ...described,
    sentence: described.sentence + source,
    lines: isPrinted ? described.lines : [],
    shorter_runs,
    isFinal: false,
  };
  return { divergence, command: shorter_runs.wrong, state: wrong };
}

/** Builds the diagnosis for a dump, `actual`, that is `expected` with its keys reordered. */
function diagnoseOrder(
  { lab, steps }: Scenario,
  expected: Uint8Array,
  actual: Uint8Array,
): Report["diagnosis"] {
  const shape = detectKeyReordering(lab.field_map, expected, actual);
  if (shape?.kind !== "other-order") return null;
  const support = { kind: "shape", shape: { ...shape, isAll: true } } as const;
  const unnamed = { bugs: [], changes: [], changes_total: 0, confirm: [] };
  const { findings, ...others } = diagnosisDocument(lab, {
    findings: [{ certainty: "likely", ...unnamed, support }],
    shared: countCauses([]),
    told_apart_by: [],
    foretold: null,
    next: null,
    tried: { bugs: 0, changes: 0, pairs: 0, scenarios: 0, steps: 0 },
    left_out: [],
  });
  const evidence = describeReorderedHash(lab, steps);
  return { findings: findings.map((finding) => ({ ...finding, evidence })), ...others };
}
