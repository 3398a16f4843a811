import { LIMITS } from "../../base/limits.ts";
import { LocalChecker } from "../../engine/local_checker.ts";
import type { OutputName } from "../../exam/exam.ts";
import { type CaseOutputs, givenOutput, OUTPUT_NAMES } from "../../exam/executions/outputs.ts";
import {
  type OutputVerdicts,
  type Verdicts,
  verdictsSchema,
} from "../../exam/verdict/verdicts_schema.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { HashedCase } from "../../report/request_schemas.ts";
import { OracleError } from "../arguments/usage.ts";
import { readEndpoint } from "./http_oracle.ts";
import { postToLab } from "./remote_checker.ts";

/** A program's outputs, compared by {@link BatchOracle.checker}. */
export interface BatchedCase {
  readonly scenario: Scenario;
  readonly outputs: CaseOutputs;
}

/**
 * A remote oracle with the same specification as ours. It confirms many verdicts per request, and
 * the reports are built locally.
 */
export class BatchOracle {
  /** Builds the oracle's reports locally. Their verdicts count only after {@link confirm}. */
  readonly checker: LocalChecker;
  private readonly endpoint: string;
  private readonly lab: Lab;

  private constructor(endpoint: string, lab: Lab, { origin, versions }: Verdicts) {
    this.endpoint = endpoint;
    this.lab = lab;
    this.checker = new LocalChecker(undefined, undefined, { origin, versions });
  }

  /** Connects, or returns null if the oracle has another specification or is down. */
  static async at(url: string, lab: Lab): Promise<BatchOracle | null> {
    const endpoint = readEndpoint(url);
    const answer = await ask(endpoint, lab, []);
    return answer && new BatchOracle(endpoint, lab, answer);
  }

  /**
   * Returns for each case whether the oracle confirms all local verdicts; false if it doesn't
   * respond.
   */
  async confirm(cases: readonly BatchedCase[]): Promise<boolean[]> {
    const asked = cases.filter(({ outputs }) =>
      OUTPUT_NAMES.some((name) => givenOutput(outputs, name)),
    );
    const texts = asked.map((testCase) => JSON.stringify(hashedCase(testCase)));
    const verdicts: OutputVerdicts[] = [];
    while (verdicts.length < asked.length) {
      const answer = await ask(this.endpoint, this.lab, firstBatch(texts.slice(verdicts.length)));
      if (answer === null || answer.verdicts.length === 0) break;
      verdicts.push(...answer.verdicts);
    }
    const byCase = new Map(asked.map((testCase, at) => [testCase, verdicts[at]]));
    return cases.map((testCase) =>
      OUTPUT_NAMES.every((name) => agrees(testCase.outputs, name, byCase.get(testCase))),
    );
  }
}

function hashedCase({ scenario, outputs }: BatchedCase): HashedCase {
  const hashOf = (name: OutputName) => givenOutput(outputs, name)?.sha256 ?? null;
  return {
    // Send parameters, since an id may mean another scenario in another version.
    scenario: null,
    parameters: Object.fromEntries(scenario.query),
    hash: hashOf("hash"),
    dump: hashOf("dump"),
    digests: hashOf("digests"),
  };
}

function agrees(outputs: CaseOutputs, name: OutputName, verdicts?: OutputVerdicts): boolean {
  const output = givenOutput(outputs, name);
  if (output === undefined) return true;
  if (verdicts === undefined) return false;
  // With no remote verdict, trust only a local digest mismatch: a direct request might skip those
  // digests and pass the case.
  if (verdicts[name] === null) return name === "digests" && output.isExpected === false;
  return output.isExpected === (verdicts[name] === "match");
}

const bodyOf = (cases: readonly string[]): string => `{"cases":[${cases.join(",")}]}`;

/** Takes as many cases as fit in a request, but at least one. */
function firstBatch(cases: readonly string[]): string[] {
  let bytes = bodyOf([]).length;
  return cases.slice(0, LIMITS.verdict_cases).filter((text, at) => {
    bytes += text.length + 1;
    return at === 0 || bytes <= LIMITS.verdict_body_bytes;
  });
}

/**
 * Posts a batch. Returns null on an error or an unsuitable response, which the per-case requests
 * then report.
 */
async function ask(endpoint: string, lab: Lab, cases: readonly string[]): Promise<Verdicts | null> {
  const request = { path: "verdicts", body: bodyOf(cases), type: "application/json" };
  try {
    const answer = await postToLab(endpoint, lab, request, verdictsSchema);
    const isOurs = answer.lab === lab.id && answer.versions.specification === lab.specification;
    return isOurs && answer.verdicts.length <= cases.length ? answer : null;
  } catch (error) {
    if (error instanceof OracleError) return null;
    throw error;
  }
}
