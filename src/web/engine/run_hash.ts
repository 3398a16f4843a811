import { expected } from "../../engine/expected.ts";
import type { Lab } from "../../labs/lab.ts";
import { courseMarkOfDump } from "../../labs/parts/course.ts";
import { dumpToFileCommand } from "../../labs/parts/dump_command.ts";
import { REGISTRY } from "../../labs/registry.ts";
import type { ServedPreview } from "../../report/exam/lab_previews.ts";
import { defaultSubject, type Subject } from "../../report/page_url.ts";
import { describeRun } from "../../report/runs/scenario_messages.ts";
import type { RunQuery } from "../model/oracle_commands.ts";
import { casesOfCommand, NO_FLAGS, parseRunCommand } from "../model/run_command.ts";
import type { RunHash, RunInput } from "./protocol.ts";
import { loadLabById, scenarioOfSubject } from "./subject.ts";
import { labSummary } from "./summaries.ts";

/** Computes a run's expected hash, and the command that writes its dump. */
export async function hashOfRun({
  subject,
}: RunInput): Promise<RunHash & { readonly command: string }> {
  const scenario = await scenarioOfSubject(subject);
  const { lab, after, command } = scenario;
  const step = after === null ? "" : `, after ${lab.step_name} ${after}`;
  return {
    sha256: (await expected(scenario)).sha256,
    run: `${lab.name}, ${describeRun(scenario)}${step}`,
    ...courseMarkOfDump(scenario),
    command: dumpToFileCommand(command, after),
  };
}

/** An expected hash, its run, and the query that gets the same hash from the API. */
type HashWithQuery = RunHash & { readonly subject: Subject; readonly query: RunQuery };

/**
 * Finds the expected hash for pasted flags. `lab` is a built-in lab's id, or a custom lab. Throws a
 * user-facing error if the flags are invalid.
 */
export async function hashOfFlags({
  lab,
  text,
}: {
  readonly lab: string | ServedPreview;
  readonly text: string;
}): Promise<HashWithQuery> {
  if (typeof lab !== "string") return recordedHash(lab, text);
  const parse = async (id: string) =>
    parseRunCommand(text, await labSummary(await loadLabById(id)));
  const command = await parse(lab);
  if (command === null) throw new Error(NO_FLAGS);
  const { errors, ...run } = command;
  if (errors.length === 0) {
    if (run.scenario === null) requireFlags(await loadLabById(lab), run.parameters);
    const { scenario, parameters, after } = run;
    const query = {
      ...(scenario !== null && { scenario }),
      ...parameters,
      ...(after !== null && { after }),
    };
    const subject = { lab, ...run };
    return { ...(await hashOfRun({ subject })), subject, query };
  }
  const fitting: string[] = [];
  for (const { id, name } of REGISTRY) {
    const other = await parse(id);
    // Suggest a lab only if several flags fit it: in some labs, --scenario is a plain parameter.
    if (other?.errors.length === 0 && Object.keys(other.parameters).length > 1) fitting.push(name);
  }
  if (fitting.length === 0) throw new Error(errors.join(" "));
  throw new Error(`${errors[0]} If you meant ${fitting.join(" or ")}, choose that lab above.`);
}

/** Throws if required flags are missing. The lab's own error would name parameters, not flags. */
function requireFlags(lab: Lab, flagValues: Readonly<Record<string, string>>): void {
  const missing = Object.entries(lab.parameters)
    .filter(([name, { required }]) => required && flagValues[name] === undefined)
    .map(([, { flag, example }]) => `${flag} (such as ${example})`);
  if (missing.length > 0) throw new Error(`${lab.program} also needs ${missing.join(", ")}.`);
}

function recordedHash({ id, scenarios, total }: ServedPreview, text: string): HashWithQuery {
  const [firstMatch, secondMatch] = casesOfCommand(text, scenarios);
  if (firstMatch === undefined) {
    const which = total > scenarios.length ? `first ${scenarios.length} cases` : "cases";
    throw new Error(
      `None of the ${which} in ${id} uses these flags. This lab has no simulation, so Assay can't compute other hashes.`,
    );
  }
  if (secondMatch !== undefined) {
    throw new Error(
      `These flags match several cases in ${id}, such as ${firstMatch.id} and ${secondMatch.id}.`,
    );
  }
  return {
    sha256: firstMatch.sha256,
    run: `${id}, case ${firstMatch.id}: ${firstMatch.flags}`,
    subject: { ...defaultSubject(id), scenario: firstMatch.id },
    query: { scenario: firstMatch.id },
  };
}
