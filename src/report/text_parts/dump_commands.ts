import type { Lab, Scenario } from "../../labs/lab.ts";
import { dumpToFileCommand } from "../../labs/parts/dump_command.ts";
import type { Report } from "../schema.ts";
import { postCommand } from "./curl_command.ts";
import { parameterOptions } from "./local_commands.ts";
import { chooseFileName, DUMP_FILE, EXPECTED_FILE, type NamedFiles } from "./printed_files.ts";

/**
 * Builds the commands that recheck a built-in lab's dump. A report also stores their arguments, so
 * that renderers can build variations.
 */

type Reproduce = Report["reproduce"];
export type CommandArguments = NonNullable<Reproduce["arguments"]>;
type Query = CommandArguments["query"];

/** Builds the query for a dump: the scenario's id (or its parameters, if unlisted) and the step. */
export function selectDump({ listed, query, after }: Scenario): Query {
  return {
    ...(listed === null ? Object.fromEntries(query) : { scenario: listed.id }),
    ...(after !== null && { after: String(after) }),
  };
}

export function formatQuery(query: Query): string {
  return Object.entries(query)
    .map(([name, text]) => `${name}=${text}`)
    .join("&");
}

export function listFlags({ parameters }: Lab, query: Scenario["query"]): string[] {
  return query.flatMap(([name, text]) => [parameters[name]?.flag ?? `--${name}`, text]);
}

/** `file` may be `-` for stdin. */
export function curlVerifyCommand(origin: string, lab: string, query: Query, file: string): string {
  return postCommand(file, `${origin}/v1/labs/${lab}/verify?${formatQuery(query)}`);
}

export function localVerifyCommand(assay: string, lab: string, query: Query, file: string): string {
  return `${assay} verify ${formatOptions(lab, query)} ${file}`;
}

function formatOptions(lab: string, query: Query): string {
  return parameterOptions(Object.entries({ lab, ...query }));
}

/**
 * Builds a report's `reproduce` field, using curl for an oracle at `origin`, and otherwise `assay`.
 */
export function buildDumpCommands(
  scenario: Scenario,
  origin: string | null,
  assay = "assay",
): Reproduce {
  const { id, course_command } = scenario.lab;
  const query = selectDump(scenario);
  const parts = {
    flags: listFlags(scenario.lab, scenario.query),
    query,
    ...(course_command && { course_command }),
  };
  return {
    program: dumpToFileCommand(scenario.command, scenario.after),
    command: scenario.command,
    ...checkCommands(id, query, origin, assay),
    page: null,
    ...(origin === null ? { arguments: { ...parts, assay } } : { origin, arguments: parts }),
  };
}

/** Builds the commands that check the saved dump, and that fetch the expected one. */
function checkCommands(
  lab: string,
  query: Query,
  origin: string | null,
  assay = "assay",
  named?: NamedFiles,
) {
  const dump = chooseFileName(DUMP_FILE, named);
  const expected = chooseFileName(EXPECTED_FILE, named);
  if (origin === null) {
    return {
      curl: null,
      assay: localVerifyCommand(assay, lab, query, dump),
      expected_dump: `${assay} expected ${formatOptions(lab, query)} --format dump --output ${expected}`,
    };
  }
  return {
    curl: curlVerifyCommand(origin, lab, query, dump),
    expected_dump: `curl -sS -o ${expected} '${origin}/v1/labs/${lab}/expected?${formatQuery(query)}&format=dump'`,
  };
}

/** Makes a report's commands run the user's program, and leave the named files alone. */
export function withProgramCommand<Checked extends Pick<Report, "lab" | "after" | "reproduce">>(
  report: Checked,
  command: string,
  named: NamedFiles | undefined,
): Checked {
  const { lab, after, reproduce } = report;
  const { arguments: parts, origin = null } = reproduce;
  const program = dumpToFileCommand(command, after, chooseFileName(DUMP_FILE, named));
  const collides = named?.has(DUMP_FILE) || named?.has(EXPECTED_FILE);
  const checks = collides && parts && checkCommands(lab, parts.query, origin, parts.assay, named);
  return { ...report, reproduce: { ...reproduce, ...checks, program, command } };
}
