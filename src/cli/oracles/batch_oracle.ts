import { LIMITS } from "../../base/limits.ts";
import { LocalChecker } from "../../engine/local_checker.ts";
import { type CaseOutputs, givenOutput, OUTPUT_NAMES } from "../../engine/verdict/outputs.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { OutputName } from "../../report/exam/exam.ts";
import {
  type HashedCase,
  type OutputVerdicts,
  type Verdicts,
  verdictsSchema,
} from "../../report/verdicts_schema.ts";
import { OracleError } from "../usage.ts";
import { readEndpoint } from "./http_oracle.ts";
import { postToLab } from "./remote_checker.ts";

/** A program's outputs, compared by {@link BatchOracle.checker}. */
export interface BatchedCase {
  readonly scenario: Scenario;
  readonly outputs: CaseOutputs;
}

/** A remote oracle with our specification. It decides many cases in one request, and leaves their reports to the engine here. */
export class BatchOracle {
  /** Writes the reports that the oracle would. Their verdicts only count after {@link confirm}. */
  readonly checker: LocalChecker;
  private readonly endpoint: string;
  private readonly lab: Lab;

  private constructor(endpoint: string, lab: Lab, { origin, versions }: Verdicts) {
    this.endpoint = endpoint;
    this.lab = lab;
    this.checker = new LocalChecker(undefined, undefined, { origin, versions });
  }

  /** null if the oracle has another specification, is too old for batches, or doesn't answer. */
  static async at(url: string, lab: Lab): Promise<BatchOracle | null> {
    const endpoint = readEndpoint(url);
    const answer = await ask(endpoint, lab, []);
    return answer && new BatchOracle(endpoint, lab, answer);
  }

  /** For each case, whether the oracle gives every output the verdict that it has. Without an answer, it doesn't. */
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
    // An id may mean another scenario in another version.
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
  // Asked alone, the oracle might skip digests beyond its limits, and the case would pass.
  if (verdicts[name] === null) return name === "digests" && output.isExpected === false;
  return output.isExpected === (verdicts[name] === "match");
}

const bodyOf = (cases: readonly string[]): string => `{"cases":[${cases.join(",")}]}`;

/** As many cases as fit into a request, but at least one. */
function firstBatch(cases: readonly string[]): string[] {
  let bytes = bodyOf([]).length;
  return cases.slice(0, LIMITS.verdict_cases).filter((text, at) => {
    bytes += text.length + 1;
    return at === 0 || bytes <= LIMITS.verdict_body_bytes;
  });
}

/** null unless the answer is for these cases, by our specification. Single requests will then say what is wrong. */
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
