/**
 * Assay as a library: `import { expected, verify } from "assay"`. The types are declared here in full, so that the package's
 * declarations need no other package. The report's types are generated from its schema.
 */

import { hashInText } from "../dump/hash_text.ts";
import { Problem } from "../errors.ts";
import { afterStep, scenarioById } from "../labs/define.ts";
import { findLab } from "../labs/index.ts";
import type { Scenario } from "../labs/lab.ts";
import type { Report } from "../report/schema.ts";
import { renderText } from "../report/text.ts";
import { LocalJudge } from "./local_judge.ts";

export { Problem } from "../errors.ts";
export type { Report } from "../report/schema.ts";

/** How commands in reports begin: the package includes the command line. */
const ASSAY = "npx assay";

/** Names a scenario: either one of a suite by its id, or any by the lab's parameters. */
export interface ScenarioRequest {
  /** The lab's id, as `assay labs` lists it. */
  readonly lab: string;
  /** The id of a scenario in one of the lab's suites. */
  readonly scenario?: string;
  /**
   * The lab's parameters by the names of the API. Pass numbers beyond 2^53 - 1 as a bigint or as decimal digits, and lists as
   * text with commas.
   */
  readonly parameters?: Readonly<Record<string, string | number | bigint>>;
  /** Asks for the state after this step (tick, operation), from 0, instead of the final state. */
  readonly after?: number;
}

/** The right dump of a scenario. */
export interface ExpectedDump {
  /** 64 lower-case hex digits, as a program under test must print them. */
  readonly sha256: string;
  readonly dump: Uint8Array;
  /** `published` if the lab has published this hash, `computed` if it only follows from the specification. */
  readonly provenance: "published" | "computed";
}

/** Computes the right dump of a scenario. Throws a {@link Problem} that names what is wrong with the request. */
export async function expected(request: ScenarioRequest): Promise<ExpectedDump> {
  const { sha256, dump, provenance } = await new LocalJudge().expected(scenarioOf(request));
  return { sha256, dump, provenance };
}

/**
 * Checks a dump, or its hash as 64 hex digits or a line of sha256sum. Returns the report that `assay verify --format json`
 * prints; a wrong dump is a verdict, not an error. Throws a {@link Problem} that names what is wrong with the request.
 */
export async function verify(
  request: ScenarioRequest,
  submission: Uint8Array | string,
): Promise<Report> {
  const scenario = scenarioOf(request);
  const judge = new LocalJudge(ASSAY);
  if (typeof submission === "string")
    return judge.onHash(scenario, hashOf(submission), "diagnosis");
  if (submission instanceof Uint8Array) return judge.onDump(scenario, submission, "diagnosis");
  throw refused("submission", submission, "a Uint8Array, or 64 hex digits");
}

/** Formats a report as text, as `assay verify` prints it. Ends with a newline. */
export function asText(report: Report): string {
  return renderText(report);
}

function scenarioOf({ lab: id, scenario, parameters, after }: ScenarioRequest): Scenario {
  const lab = findLab(String(id));
  if (scenario !== undefined && parameters !== undefined) {
    throw refused("parameters", parameters, "either scenario or parameters");
  }
  const whole =
    scenario === undefined ? lab.scenario(textsOf(parameters ?? {})) : scenarioById(lab, scenario);
  return after === undefined ? whole : afterStep(whole, String(after));
}

function textsOf(parameters: NonNullable<ScenarioRequest["parameters"]>): Map<string, string> {
  return new Map(
    Object.entries(parameters).map(([name, value]) => {
      const isText = typeof value === "string" || typeof value === "bigint";
      if (isText || Number.isSafeInteger(value)) return [name, String(value)];
      throw refused(name, value, "a safe integer, a bigint or a string");
    }),
  );
}

function hashOf(text: string): string {
  const hash = hashInText(text);
  if (hash !== null) return hash;
  throw refused("submission", text, "64 hex digits, or the dump as a Uint8Array");
}

function refused(parameter: string, value: unknown, expected: string): Problem {
  const shown = typeof value === "string" ? JSON.stringify(value.slice(0, 80)) : shownValue(value);
  const detail = `${parameter} is ${shown}; expected ${expected}`;
  return new Problem("invalid-parameters", [{ parameter, detail }]);
}

/** Objects are not spelled out: they may be long, or not be JSON. */
function shownValue(value: unknown): string {
  return typeof value === "object" && value !== null ? "an object" : String(value);
}
