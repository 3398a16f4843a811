/**
 * Assay as a library: `import { diff, expected, verify } from "assay"`. The types are declared here
 * in full, so that the package's declarations need no other package. The report's types are
 * generated from its schema.
 */

import { Problem } from "./base/errors.ts";
import { hashInText } from "./base/hash_text.ts";
import { hashInFile } from "./base/text/sent_instead.ts";
import { expected as computeExpected } from "./engine/expected.ts";
import { verify as verifySubmission } from "./engine/verify.ts";
import { checkedFile, checkedOptions, invalidArgument } from "./files/compare/checked_arguments.ts";
import { compare as compareFiles } from "./files/compare/compare.ts";
import type { OptionsBy } from "./files/diff/compare_options.ts";
import type { Lab, Scenario } from "./labs/lab.ts";
import { findLabIn, type LabEntry } from "./labs/lab_entry.ts";
import { resolveScenario } from "./labs/named_scenarios.ts";
import { REGISTRY } from "./labs/registry.ts";
import { usualLabId } from "./labs/usual_names.ts";
import type { Report } from "./report/schema.ts";
import { renderText } from "./report/text.ts";
import { upgradeCommands } from "./report/upgrade_commands.ts";
import { withAnswer } from "./report/with_answer.ts";

export { Problem } from "./base/errors.ts";
export type { Report } from "./report/schema.ts";

/** Commands in reports start with npx, because the package includes the command line. */
const CONTEXT = { registry: REGISTRY, assay: "npx assay" };

/** Selects a scenario, either by its id in a suite or by the lab's parameters. */
export interface ScenarioRequest {
  /** The lab's id, as `assay labs` lists it. */
  readonly lab: string;
  /** The name of a case in any built-in suite, as an exam's log prints it: `A`, `R042`. */
  readonly scenario?: string;
  /**
   * The lab's parameters, named as in the HTTP API. Pass numbers beyond 2^53 - 1 as a bigint or as
   * decimal digits, and lists as comma-separated text.
   */
  readonly parameters?: Readonly<Record<string, string | number | bigint>>;
  /**
   * The replica whose snapshot to dump, if the lab has this parameter. Can be combined with
   * `scenario`.
   */
  readonly replica?: string | number | bigint;
  /**
   * Pass `heal` to end the run when heal() returns, if the lab has this parameter. Can be combined
   * with `scenario`.
   */
  readonly stop?: string;
  /**
   * Selects the state after this step (tick or operation, counted from 0) instead of the final
   * state.
   */
  readonly after?: number;
}

/** The dump that a correct program writes for a scenario. */
export interface ExpectedDump {
  /** 64 lower-case hex digits, as a program under test must print them. */
  readonly sha256: string;
  /**
   * A `Uint8Array<ArrayBuffer>`, which `fetch` accepts as a body. It is spelt this way for
   * TypeScript before 5.7.
   */
  readonly dump: ReturnType<Uint8Array["slice"]>;
  /**
   * `published` if the course published this hash, `computed` if it only follows from the
   * specification.
   */
  readonly provenance: "published" | "computed";
}

/** Computes the expected dump of a scenario. Throws a {@link Problem} if the request is invalid. */
export async function expected(request: ScenarioRequest): Promise<ExpectedDump> {
  const { sha256, dump, provenance } = await computeExpected(await resolveRequest(request));
  return { sha256, dump: dump.slice(), provenance };
}

/**
 * Checks a dump, or its hash as 64 hex digits or a line of sha256sum, in a string or in bytes.
 * Returns the report that `assay verify --format json` prints under `cases[0].report`. A wrong dump
 * is a verdict, not an error. Throws a {@link Problem} that names what is wrong with the request.
 */
export async function verify(
  request: ScenarioRequest,
  submission: Uint8Array | string,
): Promise<Report & { answer: string }> {
  const scenario = await resolveRequest(request);
  if (typeof submission !== "string" && !(submission instanceof Uint8Array)) {
    throw invalidArgument("submission", submission, "a Uint8Array, or 64 hex digits");
  }
  const actual =
    typeof submission === "string" ? parseHash(submission) : (hashInFile(submission) ?? submission);
  return withAnswer(await verifySubmission(await computeExpected(scenario), actual, CONTEXT));
}

/** A file to compare: its bytes, its text, or its bytes with a name for the report. */
export type DiffFile = Uint8Array | string | { readonly name: string; readonly bytes: Uint8Array };

/**
 * The options of `assay diff`, named after its flags. Pass a file as its text, or as a list of
 * named texts if it has imports.
 */
export type DiffOptions = OptionsBy<{
  flag: boolean;
  text: string;
  list: readonly string[];
  file: string | readonly { readonly name: string; readonly text: string }[];
}>;

/**
 * Compares two files of any program. Returns the report that `assay diff --format json` prints
 * under `cases[0].report`. A difference is a verdict, not an error. Throws a {@link Problem} that
 * names an argument or option that can't be used.
 */
export async function diff(
  expected: DiffFile,
  actual: DiffFile,
  options: DiffOptions = {},
): Promise<Report & { answer: string }> {
  const files = [checkedFile("expected", expected), checkedFile("actual", actual)] as const;
  const checked = checkedOptions(options);
  // Look the lab up first, because the engine's error would advise a custom lab's folder.
  const lab = checked.lab === undefined ? {} : { lab: findBuiltInLab(checked.lab).id };
  return withAnswer(await compareFiles(...files, { ...checked, ...lab }, CONTEXT));
}

/**
 * Formats a report as `assay verify` and `assay diff` print it, with a final newline. `details`
 * includes all findings.
 */
export function asText(report: Report, options: { readonly details?: boolean } = {}): string {
  return renderText(upgradeCommands(report), undefined, options.details);
}

function findBuiltInLab(name: string): LabEntry {
  const advice =
    "The library takes only built-in labs. Serve a custom lab with assay/miniflare, or compare your dump with the expected one by calling diff without a lab";
  return findLabIn(REGISTRY, usualLabId(REGISTRY, name, []), advice);
}

async function resolveRequest(request: ScenarioRequest): Promise<Scenario> {
  const { scenario, after } = request;
  // Load the lab here, on first use, because `require` rejects modules with top-level await.
  const lab = await findBuiltInLab(String(request.lab)).load();
  return resolveScenario(lab, {
    scenario,
    parameters: collectParameters(lab, request),
    after: after === undefined ? null : String(after),
  });
}

/**
 * Merges `parameters` with the top-level keys that name one of the lab's parameters. Other keys may
 * be the caller's own data.
 */
function collectParameters(lab: Lab, request: ScenarioRequest): Map<string, string> {
  const texts = new Map<string, string>();
  for (const [name, value] of Object.entries(request.parameters ?? {})) {
    texts.set(name, formatParameter(name, value));
  }
  for (const name of Object.keys(lab.parameters)) {
    const value: unknown = Reflect.get(request, name);
    if (value == null) continue;
    const text = formatParameter(name, value);
    if (texts.has(name) && texts.get(name) !== text) {
      throw invalidArgument(name, value, `the same value as parameters.${name}`);
    }
    texts.set(name, text);
  }
  return texts;
}

function formatParameter(name: string, value: unknown): string {
  const isText = typeof value === "string" || typeof value === "bigint";
  if (isText || Number.isSafeInteger(value)) return String(value);
  throw invalidArgument(name, value, "a safe integer, a bigint or a string");
}

function parseHash(text: string): string {
  const hash = hashInText(text);
  if (hash !== null) return hash;
  throw invalidArgument("submission", text, "64 hex digits, or the dump as a Uint8Array");
}
