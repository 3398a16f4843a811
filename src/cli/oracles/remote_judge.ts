import { isDeepStrictEqual } from "node:util";
import type { Stage } from "../../judge/judge.ts";
import type { Scenario } from "../../labs/lab.ts";
import { queryOf } from "../../report/build.ts";
import { readAnswer } from "../../report/read_answer.ts";
import { type Report, reportSchema } from "../../report/schema.ts";
import { OracleError } from "../usage.ts";
import { asJson, DIAGNOSIS, postTo, withoutSlash } from "./http_oracle.ts";

/** How far to judge a submission. */
export type Depth = Extract<Stage, "place" | "bugs" | "diagnosis">;

/** The values of the query parameter for each depth. */
const ASKED: Readonly<Record<Depth, string>> = { place: "0", bugs: "bugs", diagnosis: "1" };

/** Asks the oracle at `endpoint`. Throws an OracleError if it gives no report. */
export class RemoteJudge {
  private readonly endpoint: string;

  constructor(endpoint: string) {
    this.endpoint = withoutSlash(endpoint);
  }

  async onHash(scenario: Scenario, sha256: string, until: Depth): Promise<Report> {
    return this.ask(scenario, JSON.stringify({ sha256 }), "application/json", until);
  }

  async onDump(scenario: Scenario, dump: Uint8Array, until: Depth): Promise<Report> {
    return this.ask(scenario, Uint8Array.from(dump), "application/octet-stream", until);
  }

  private async ask(
    scenario: Scenario,
    body: string | Uint8Array<ArrayBuffer>,
    type: string,
    until: Depth,
  ): Promise<Report> {
    const query = `${queryOf(scenario)}${DIAGNOSIS}${ASKED[until]}`;
    const url = `${this.endpoint}/v1/labs/${scenario.lab.id}/verify?${query}`;
    const headers = { "Content-Type": type, Accept: "application/json" };
    const text = await postTo(this.endpoint, url, { body, headers });
    return readReport(text, this.endpoint, scenario);
  }
}

/** Reads the report in an oracle's answer, and checks that it is on this scenario. */
function readReport(text: string, endpoint: string, scenario: Scenario): Report {
  const reading = readAnswer(reportSchema, asJson(text));
  if (!reading.isRead) {
    const shown = JSON.stringify(text.slice(0, 80));
    throw new OracleError(
      `${endpoint} gave an answer that this version can't read, beginning with ${shown} (${reading.fault})`,
    );
  }
  // Older oracles leave out `step_name`.
  const { step_name } = scenario.lab;
  if (isOnScenario(reading.value, scenario)) return { ...reading.value, step_name };
  throw new OracleError(`${endpoint} answered for another scenario`);
}

/** Whether an answer is on a scenario. Listed scenarios are compared by id, as their parameters may come in another order. */
export function isOnScenario(
  answer: Pick<Report, "lab" | "scenario" | "parameters">,
  { lab, listed, parameters }: Scenario,
): boolean {
  if (answer.lab !== lab.id) return false;
  if (listed !== null) return answer.scenario === listed.id;
  return isDeepStrictEqual(answer.parameters, { ...parameters });
}
