import { latin1Text } from "../../base/text/byte_characters.ts";
import { scenarioOfSuite } from "../../labs/define.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { SuiteScenario } from "../../labs/parts/suite.ts";
import { writesFile } from "../../recorded/case_output.ts";
import type { Case, OutputName } from "../../report/exam/exam.ts";
import { type AutoCase, planOf } from "../auto_suite.ts";
import type { StartResult } from "../verdict/case_starts.ts";
import type { Offers } from "../verdict/offers.ts";
import {
  badOutput,
  type CaseOutputs,
  failedOutput,
  isCut,
  OUTPUT_NAMES,
  type Output,
  type Start,
} from "../verdict/outputs.ts";
import { PrintedDigests, readPrintedDigests } from "../verdict/printed_digests.ts";
import {
  digestsByHash,
  readFailedStart,
  readHash,
  readOptionalDump,
} from "../verdict/read_outputs.ts";
import { optionalFlagsOf } from "../verdict/scenario_flags.ts";
import { OutputCollector, type PlannedStart } from "../verdict/start_plan.ts";
import {
  asStart,
  dumpRequest,
  expectedHashIn,
  type NumberedCase,
  plannedRequest,
  requestFor,
  startName,
  withPostedParts,
} from "./posted_starts.ts";
import type { PostedSuite, StartRequest } from "./posted_suite.ts";

/** Reads the posted outputs of a built-in suite, and compares them with the suite's hashes. Simulates nothing. */

export interface ScenarioCase extends NumberedCase {
  readonly listed: SuiteScenario;
  readonly scenario: Scenario;
  readonly auto?: AutoCase;
}

export interface ScenarioResult extends ScenarioCase {
  readonly outputs: CaseOutputs;
  readonly shownBy: OutputName | null;
  readonly result: Case;
}

/** Parsing the parameters would take most of a passing request's time. */
const parsed = new WeakMap<SuiteScenario, Scenario>();

export function casesOfSuite(lab: Lab, scenarios: readonly SuiteScenario[]): ScenarioCase[] {
  return scenarios.map((listed, index) => {
    const scenario = parsed.get(listed) ?? scenarioOfSuite(lab, listed);
    parsed.set(listed, scenario);
    return { index, flags: scenario.flags, listed, scenario };
  });
}

/** The shortest run first. One without steps shows little, so it is last. */
export function byLength(
  a: Pick<ScenarioCase, "scenario">,
  b: Pick<ScenarioCase, "scenario">,
): number {
  return (
    Number(a.scenario.steps === 0) - Number(b.scenario.steps === 0) ||
    a.scenario.steps - b.scenario.steps
  );
}

export function hashRequest(one: ScenarioCase): StartRequest {
  return requestFor(one, "hash", "");
}

/** The outputs of the cases, by their indexes. */
export function readScenarios(
  posted: PostedSuite,
  cases: readonly ScenarioCase[],
): Promise<CaseOutputs[]> {
  return new ScenarioReader(posted).readAll(cases);
}

/** The bytes of the dump that decided a case. */
export function decidingDump(posted: PostedSuite, one: ScenarioCase): Uint8Array | null {
  const request = dumpRequest(posted, one);
  const perturbed = { ...request, name: startName(one.index, "perturbed") };
  return posted.bytes(posted.has(perturbed) ? perturbed : request);
}

/** Gives posted starts to the shared readers. It asks for a whole output only if its hash and its first bytes don't decide. */
export class ScenarioReader {
  private readonly collector = new OutputCollector({ isAtOnce: true });
  private readonly outputs: CaseOutputs[] = [];
  private readonly posted: PostedSuite;
  /**
   * Digests with another hash may only have other line ends. So they are read in full until one output has exactly the contract's
   * form. From then on, another hash means wrong digests.
   */
  private form: "unknown" | "awaited" | "exact" | "other" = "unknown";

  constructor(posted: PostedSuite) {
    this.posted = posted;
  }

  /** Returns the outputs of all cases so far, by their indexes. `offers` chooses the outputs in the suite `auto`. */
  async readAll(cases: readonly ScenarioCase[], offers: Offers = {}): Promise<CaseOutputs[]> {
    const { posted } = this;
    // The first case also gets an unknown flag, so it should be short, and have no flag that the program may refuse.
    const sorted = cases.toSorted(
      (a, b) => a.scenario.query.length - b.scenario.query.length || byLength(a, b),
    );
    for (const one of sorted) {
      const { flags, scenario, auto, index, listed } = one;
      const plan = auto ? planOf(auto, offers) : { outputs: OUTPUT_NAMES };
      const hash = plan.outputs.length === 1 && expectedHashIn(posted, index, listed.sha256);
      if (hash) {
        this.outputs[index] = {
          required: "either",
          flags: optionalFlagsOf(scenario),
          refusesFlags: false,
          hash,
        };
        continue;
      }
      const wanted = plan.outputs.filter((name) => name !== "digests" || scenario.steps > 0);
      const { outputs } = await this.collector.collect(
        {
          ...plan,
          flags,
          scenario,
          required: "either",
          outputs: wanted,
          writesFile: writesFile(posted.program, one),
        },
        (planned) => this.read(one, planned),
      );
      this.outputs[index] = withPostedParts(posted, outputs);
    }
    return this.outputs;
  }

  private async read(one: ScenarioCase, planned: PlannedStart): Promise<StartResult | null> {
    const request = plannedRequest(this.posted, one, planned);
    const given = this.posted.start(request);
    if (given === undefined) return null;
    const start = asStart(given);
    if (planned.output === null) return { start };
    if (planned.output === "digests")
      return { start, output: await this.readDigests(one, request, start) };
    const output = await (planned.output === "hash"
      ? this.readHash(one, request, start)
      : readOptionalDump(start));
    if (output?.kind !== "given") return { start, output };
    return { start, output: { ...output, isExpected: output.sha256 === one.listed.sha256 } };
  }

  private async readHash(one: ScenarioCase, request: StartRequest, start: Start) {
    const { posted } = this;
    const isCorrect = async (sha256: string) => sha256 === one.listed.sha256;
    if (start.kind === "trouble" || !isCut(start)) return readHash(start, one.scenario, isCorrect);
    if (start.sha256 === one.listed.sha256)
      return failedOutput(badOutput("the program prints its dump instead of the hash"), true);
    return posted.once(request, () =>
      posted.withBytes(request, (stdout) =>
        readHash({ ...start, stdout }, one.scenario, isCorrect),
      ),
    );
  }

  private async readDigests(one: ScenarioCase, request: StartRequest, start: Start) {
    const { posted } = this;
    if (start.kind === "trouble") return readFailedStart(start, "--digests");
    const [expected, { sha256 = "" }] = [one.listed.digests_sha256, start];
    if (sha256 === expected) this.form = "exact";
    if (sha256 === expected || start.size === null) return digestsByHash(expected, sha256);

    const compare = async (stdout: Uint8Array): Promise<Output> => {
      const { output } = await readPrintedDigests({ ...start, stdout });
      return output.kind === "given" ? digestsByHash(expected, output.sha256) : output;
    };
    if (!isCut(start) || beginsWrongly(start.stdout)) return compare(start.stdout);
    if (this.form === "exact" || this.form === "awaited") return digestsByHash(expected, sha256);
    const output = await posted.once(request, () => posted.withBytes(request, compare));
    if (posted.note(request.name) !== undefined)
      this.form = output?.kind === "given" && output.sha256 === sha256 ? "exact" : "other";
    else if (this.form === "unknown") this.form = "awaited";
    return output;
  }
}

/** Whether the first bytes already show that an output can't be read as digests. */
function beginsWrongly(head: Uint8Array): boolean {
  const digests = new PrintedDigests();
  digests.push(head);
  return digests.parseError !== null || !/[0-9a-f]{16}/i.test(latin1Text(head));
}
