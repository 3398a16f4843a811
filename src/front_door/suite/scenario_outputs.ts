import { textSha256 } from "../../base/sha256.ts";
import { scenarioOfSuite } from "../../labs/define.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { Suite, SuiteScenario } from "../../labs/parts/suite.ts";
import { digestText } from "../../recorded/digest_list.ts";
import { badOutput, type CaseOutputs, failedOutput, type Output } from "../verdict/outputs.ts";
import {
  digestsByHash,
  readDigestList,
  readFailedStart,
  readHash,
  readOptionalDump,
} from "../verdict/read_outputs.ts";
import {
  asStart,
  dumpRequest,
  type NumberedCase,
  readUnknownFlag,
  requestFor,
  startName,
} from "./posted_starts.ts";
import type { PostedSuite, StartRequest } from "./posted_suite.ts";

/** Reads the posted outputs of a built-in suite, and compares them with the suite's hashes. Simulates nothing. */

export interface ScenarioCase extends NumberedCase {
  readonly listed: SuiteScenario;
  readonly scenario: Scenario;
}

/** Parsing the parameters would take most of a passing request's time. */
const parsed = new WeakMap<SuiteScenario, Scenario>();

export function casesOfSuite(lab: Lab, suite: Suite): ScenarioCase[] {
  return suite.scenarios.map((listed, index) => {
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

export async function readScenarios(
  posted: PostedSuite,
  cases: readonly ScenarioCase[],
): Promise<CaseOutputs[]> {
  const sorted = cases.toSorted(byLength);
  const unknownFlag = await readUnknownFlag(posted, sorted[0]);
  const digests = new DigestsReader(posted);
  const outputs: CaseOutputs[] = [];
  for (const one of sorted) {
    const state = await readFinalState(posted, one);
    outputs[one.index] = {
      required: "either",
      ...state,
      digests: await digests.read(one),
      unknownFlag,
    };
  }
  return outputs;
}

async function readFinalState(
  posted: PostedSuite,
  one: ScenarioCase,
): Promise<Pick<CaseOutputs, "hash" | "dump">> {
  const compared = (output: Output | undefined) =>
    output?.kind === "given"
      ? { ...output, isExpected: output.sha256 === one.listed.sha256 }
      : output;
  const dumpOf = async (request: StartRequest) => {
    const start = posted.start(request);
    return compared(start && (await readOptionalDump(asStart(start))));
  };
  const hash = compared(await readPostedHash(posted, one));
  const dump = await dumpOf(dumpRequest(posted, one));
  if (dump?.kind !== "given" || !dump.isExpected) return { hash, dump };
  // The start for the hash has the perturbed memory, so a program without a hash needs another.
  if (hash?.kind === "failed" && hash.isDeclined)
    return { hash, dump: (await dumpOf(perturbedDumpRequest(posted, one))) ?? dump };
  if (hash?.kind !== "given" || hash.isExpected) return { hash, dump };
  // A nondeterministic program's dump may be correct by chance.
  const [first, again] = [hashRequest(one), requestFor(one, "again", "")].map(
    (request) => posted.start(request)?.output?.sha256,
  );
  return { hash: { ...hash, varies: again !== undefined && again !== first }, dump };
}

function perturbedDumpRequest(posted: PostedSuite, one: ScenarioCase): StartRequest {
  return {
    ...dumpRequest(posted, one),
    name: startName(one.index, "perturbed"),
    isPerturbed: true,
  };
}

/** The bytes of the dump that decided a case. */
export function decidingDump(posted: PostedSuite, one: ScenarioCase): Uint8Array | null {
  const perturbed = perturbedDumpRequest(posted, one);
  return posted.bytes(posted.has(perturbed) ? perturbed : dumpRequest(posted, one));
}

async function readPostedHash(posted: PostedSuite, one: ScenarioCase): Promise<Output | undefined> {
  const request = { ...hashRequest(one), isPerturbed: true };
  const given = posted.start(request);
  if (given === undefined) return undefined;
  const start = asStart(given);
  const isCorrect = async (sha256: string) => sha256 === one.listed.sha256;
  if (start.kind === "trouble" || !start.isCut) return readHash(start, one.scenario, isCorrect);
  const dump = posted.start(dumpRequest(posted, one))?.output;
  if (start.sha256 === dump?.sha256 && (await isCorrect(start.sha256 ?? "")))
    return failedOutput(badOutput("the program prints its dump instead of the hash"), true);
  return posted.once(request, () =>
    posted.withBytes(request, (stdout) => readHash({ ...start, stdout }, one.scenario, isCorrect)),
  );
}

/**
 * Digests with another hash may only have other line ends. So they are read in full until one output has exactly the contract's form.
 * From then on, another hash means wrong digests.
 */
class DigestsReader {
  private readonly posted: PostedSuite;
  private form: "unknown" | "awaited" | "exact" | "other" = "unknown";

  constructor(posted: PostedSuite) {
    this.posted = posted;
  }

  async read(one: ScenarioCase): Promise<Output | undefined> {
    const { posted } = this;
    const request = requestFor(one, "digests");
    const given = one.scenario.steps === 0 ? undefined : posted.start(request);
    if (given === undefined) return undefined;
    const start = asStart(given);
    if (start.kind === "trouble") return readFailedStart(start, "--digests");
    const [expected, { sha256 = "" }] = [one.listed.digests_sha256, start];
    if (sha256 === expected) this.form = "exact";
    if (sha256 === expected || given.output?.size === null) return digestsByHash(expected, sha256);
    const others = [hashRequest(one), dumpRequest(posted, one)].map(
      (other) => posted.start(other)?.output?.sha256,
    );
    if (others.includes(sha256))
      return failedOutput(badOutput("the program ignores --digests"), true);

    const compare = async (stdout: Uint8Array): Promise<Output> => {
      const { output, list } = await readDigestList({ ...start, stdout }, null, one.scenario.steps);
      return list === null
        ? output
        : digestsByHash(expected, await textSha256(digestText(list).toLowerCase()));
    };
    if (!start.isCut) return compare(start.stdout);
    if (this.form === "exact" || this.form === "awaited") return digestsByHash(expected, sha256);
    const output = await posted.once(request, () => posted.withBytes(request, compare));
    if (posted.note(request.name) !== undefined)
      this.form = output?.kind === "given" && output.sha256 === sha256 ? "exact" : "other";
    else if (this.form === "unknown") this.form = "awaited";
    return output;
  }
}
