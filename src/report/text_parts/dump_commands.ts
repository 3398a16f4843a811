import type { Lab, Scenario } from "../../labs/lab.ts";
import type { Report } from "../schema.ts";
import { postCommand } from "./curl_command.ts";
import { parameterOptions, programLines } from "./local_commands.ts";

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
export function curlVerifyCommand(
  origin: string,
  lab: string,
  query: Query,
  file = "dump.bin",
): string {
  return postCommand(file, `${origin}/v1/labs/${lab}/verify?${formatQuery(query)}`);
}

export function localVerifyCommand(
  assay: string,
  lab: string,
  query: Query,
  file = "dump.bin",
): string {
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
  const program = programLines(scenario.command, scenario.after);
  if (origin === null) {
    return {
      ...program,
      curl: null,
      assay: localVerifyCommand(assay, id, query),
      expected_dump: `${assay} expected ${formatOptions(id, query)} --format dump --output expected.bin`,
      page: null,
      arguments: { ...parts, assay },
    };
  }
  return {
    ...program,
    curl: curlVerifyCommand(origin, id, query),
    expected_dump: `curl -sS -o expected.bin '${origin}/v1/labs/${id}/expected?${formatQuery(query)}&format=dump'`,
    page: null,
    origin,
    arguments: parts,
  };
}
