import { Problem } from "../../base/errors.ts";
import { expected } from "../../engine/expected.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { courseMarkOfDump } from "../../labs/parts/course.ts";
import { dumpToFileCommand } from "../../labs/parts/dump_command.ts";
import { REGISTRY } from "../../labs/registry.ts";
import type { LabPreview, ServedPreview } from "../../report/links/lab_previews.ts";
import { defaultSubject, type Subject, scenarioToSubject } from "../../report/links/page_url.ts";
import { describeRun } from "../../report/runs/scenario_messages.ts";
import type { RunQuery } from "../model/oracle_commands.ts";
import { casesOfCommand, labOfCommand, NO_FLAGS, parseRunCommand } from "../model/run_command.ts";
import type { RunHash, RunInput } from "./protocol.ts";
import { loadLabById, scenarioOfSubject } from "./subject.ts";
import { labSummary } from "./summaries.ts";

/** Computes a run's expected hash, and the command that writes its dump. */
export async function hashOfRun({
  subject,
}: RunInput): Promise<RunHash & { readonly command: string }> {
  const scenario = await scenarioOfSubject(subject);
  const { after, command } = scenario;
  return {
    sha256: (await expected(scenario)).sha256,
    run: formatRunTitle(scenario),
    ...courseMarkOfDump(scenario),
    command: dumpToFileCommand(command, after),
  };
}

function formatRunTitle(scenario: Scenario): string {
  const { lab, after } = scenario;
  const step = after === null ? "" : `, after ${lab.step_name} ${after}`;
  return `${lab.name}, ${describeRun(scenario)}${step}`;
}

/** Flags that specify no run. The message is for the user. */
export class FlagsError extends Error {}

export interface NamedRun {
  readonly subject: Subject;
  readonly title: string;
}

/** Finds the run that flags specify, without simulating it. Equal runs get equal subjects. */
export async function runOfFlags(lab: LabPreview | ServedPreview, text: string): Promise<NamedRun> {
  if ("total" in lab) {
    const { subject } = hashInCustomLab(lab, text);
    return { subject, title: `${lab.name}, case ${subject.scenario}` };
  }
  const scenario = await scenarioOfSubject(await parseFlags(lab.id, text));
  const subject = scenarioToSubject(scenario);
  const isListed = subject.scenario !== null && subject.after === null;
  const title = isListed ? `${lab.name}, scenario ${subject.scenario}` : formatRunTitle(scenario);
  return { subject, title };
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
  if (typeof lab !== "string")
    return hashInCustomLab(await (await import("./served_labs.ts")).withAllCases(lab), text);
  const subject = await parseFlags(lab, text);
  const { scenario, parameters, after } = subject;
  const query = {
    ...(scenario !== null && { scenario }),
    ...parameters,
    ...(after !== null && { after }),
  };
  return { ...(await hashOfRun({ subject })), subject, query };
}

/**
 * Chooses the lab for flags that were pasted with `hashes`. Several built-in labs take the same
 * flags, so unless `line` names a program, a lab in which a hash is correct outweighs `assumed`.
 */
export async function chooseLabByHash(
  { line, flags }: { readonly line: string; readonly flags: string },
  hashes: readonly string[],
  assumed: LabPreview | ServedPreview,
  labs: readonly (LabPreview | ServedPreview)[],
): Promise<LabPreview | ServedPreview> {
  if ("total" in assumed || labOfCommand(line, labs) !== undefined) return assumed;
  const others = labs.filter((lab) => !("total" in lab) && lab.id !== assumed.id);
  for (const lab of [assumed, ...others]) {
    const run = await hashOfFlags({ lab: lab.id, text: flags }).catch(nullIfInvalid);
    if (run !== null && hashes.includes(run.sha256)) return lab;
  }
  return assumed;
}

export function nullIfInvalid(error: unknown): null {
  if (error instanceof FlagsError || error instanceof Problem) return null;
  throw error;
}

async function parseFlags(lab: string, text: string): Promise<Subject> {
  const parse = async (id: string) =>
    parseRunCommand(text, await labSummary(await loadLabById(id)));
  const command = await parse(lab);
  if (command === null) throw new FlagsError(NO_FLAGS);
  const { errors, ...run } = command;
  if (errors.length === 0) {
    if (run.scenario === null) requireFlags(await loadLabById(lab), run.parameters);
    return { lab, ...run };
  }
  const fitting: string[] = [];
  for (const { id, name } of REGISTRY) {
    const other = await parse(id);
    // Suggest a lab only if several flags fit it: in some labs, --scenario is a plain parameter.
    if (other?.errors.length === 0 && Object.keys(other.parameters).length > 1) fitting.push(name);
  }
  if (fitting.length === 0) throw new FlagsError(errors.join(" "));
  throw new FlagsError(`${errors[0]} If you meant ${fitting.join(" or ")}, choose that lab above.`);
}

/** Throws if required flags are missing. The lab's own error would name parameters, not flags. */
function requireFlags(lab: Lab, flagValues: Readonly<Record<string, string>>): void {
  const missing = Object.entries(lab.parameters)
    .filter(([name, { required }]) => required && flagValues[name] === undefined)
    .map(([, { flag, example }]) => `${flag} (such as ${example})`);
  if (missing.length > 0) throw new FlagsError(`${lab.program} also needs ${missing.join(", ")}.`);
}

function hashInCustomLab({ id, scenarios }: ServedPreview, text: string): HashWithQuery {
  const [firstMatch, secondMatch] = casesOfCommand(text, scenarios);
  if (firstMatch === undefined) {
    throw new FlagsError(
      `None of the cases in ${id} uses these flags. This lab has no simulation, so Assay can't compute other hashes.`,
    );
  }
  if (secondMatch !== undefined) {
    throw new FlagsError(
      `These flags match several cases in ${id}, such as ${firstMatch.id} and ${secondMatch.id}.`,
    );
  }
  return {
    sha256: firstMatch.sha256,
    run: `${id}, case ${firstMatch.id}: ${firstMatch.flags}`,
    subject: defaultSubject(id, firstMatch.id),
    query: { scenario: firstMatch.id },
  };
}
