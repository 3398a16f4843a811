import { createHash } from "node:crypto";
import { SHA256_DIGITS } from "../../base/hash_text.ts";
import { readFlagTable } from "../../base/text/flag_table.ts";
import { didYouMean } from "../../base/text/near_names.ts";
import { describeCases } from "../../custom_labs/cases/case_name.ts";
import type { Case } from "../../exam/exam.ts";
import { assumedCapabilities, NO_SETTINGS } from "../../exam/executions/capabilities.ts";
import { type AutoSuite, describeAutoRefusal, loadAutoSuite } from "../../exam/plan/auto_suite.ts";
import { type NamedCase, nameMatcher, shortName } from "../../exam/plan/case_names.ts";
import { planSuite } from "../../exam/plan/plan_suite.ts";
import { casesOf, type LabCase } from "../../exam/plan/suite_case.ts";
import { requestSuite } from "../../exam/plan/suite_request.ts";
import { scenarioOfFlags } from "../../labs/define.ts";
import { LARGE, SUITE_WITH_LARGE_RUN } from "../../labs/expand_scenario.ts";
import type { Draws } from "../../labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { lookUpScenario } from "../../labs/named_scenarios.ts";
import { AUTO } from "../../labs/parts/auto_data.ts";
import type { FailoverPlan } from "../../labs/parts/failover_plan.ts";
import { suiteById } from "../../labs/parts/suite.ts";
import { UsageError, warn } from "../arguments/usage.ts";
import { isOldReport } from "../output/files/recognise_report.ts";
import { isFile, readTextFile } from "../system/files.ts";

/**
 * Hex digits in a generated name. With 8, a 1,000-case suite has a 1 in 10,000 chance of a clash.
 */
const NAME_DIGITS = 8;
/** A valid case name. It excludes characters that are special in lists and globs. */
const NAME = /^[A-Za-z0-9._-]{1,80}$/;

export interface SuiteCase extends NamedCase, LabCase {
  /** The hash in the suite file, in lower case. It may be wrong. */
  readonly stated_sha256?: string | undefined;
}

/** One of the first failures of a random run, after shrinking. */
export interface ShrunkFailure<TCase> {
  readonly testCase: TCase;
  readonly result: Case;
  /** The case that was drawn. It is the same as `testCase` if no simpler case fails. */
  readonly original: TCase;
}

/** The default suite: the first that has the given scenario, else the lab's first. */
export async function defaultSuite(lab: Lab, scenario: string | undefined): Promise<string> {
  const named = scenario === undefined ? null : await lookUpScenario(lab, scenario);
  if (named === null) return lab.suites[0].id;
  if (named.id === LARGE) return SUITE_WITH_LARGE_RUN;
  return (
    lab.suites.find(({ scenarios }) => scenarios.some(({ id }) => id === named.id))?.id ?? AUTO
  );
}

/**
 * Generates a case name: the scenario's id if it is listed, else a hash of its flags
 * (`LAB/x-3f2a9c1d`). Names don't depend on line numbers, so lists of them survive suite edits.
 */
export function nameScenario({ lab, listed, flags }: Scenario): string {
  if (listed !== null) return `${lab.id}/${listed.id}`;
  const digest = createHash("sha256").update(flags).digest("hex");
  return `${lab.id}/x-${digest.slice(0, NAME_DIGITS)}`;
}

/**
 * Parses a suite file: the flags of one scenario on each line, or a CSV or Markdown table. A name
 * may follow after a tab. If that name is invalid or taken, the case gets a generated one and
 * `warn` is called. Any column may hold the expected hash. A scenario that occurs twice under one
 * name is one case.
 */
export function parseSuite(lab: Lab, text: string, file: string, onWarning = warn): SuiteCase[] {
  const cases = new Map<string, SuiteCase>();
  const refuse = (line: number, why: string): never => {
    throw new UsageError(`${file}, line ${line}: ${why}`);
  };
  const { rows, heading, doubt } = readFlagTable(text, refuse);
  if (doubt !== undefined) onWarning(`assay: ${file}, line ${doubt.line}: ${doubt.why}`);
  const hasAllColumns = heading !== null && heading.hash >= 0 && heading.name >= 0;
  for (const { line, cells } of rows) {
    const columns = cells.slice(0, cells.findLastIndex(Boolean) + 1);
    const [flags = "", ...others] = columns.map((cell) => cell.replace(/^"(.*)"$/, "$1"));
    if (columns.length === 0) continue;
    if (flags === "") refuse(line, "the first column is empty; expected the flags of a scenario");
    const scenario = scenarioOfLine(lab, flags, `${file}, line ${line}`);
    const customName = hasAllColumns ? (others[2] ?? "") : givenName(others);
    const byLine = `${lab.id}/line-${line}`;
    const names = [
      ...(NAME.test(customName) ? [`${lab.id}/${customName}`] : []),
      nameScenario(scenario),
    ];
    const isFree = (name: string): boolean =>
      (cases.get(name)?.scenario ?? scenario).flags === scenario.flags;
    const name = names.find(isFree) ?? byLine;
    if (customName !== "" && name !== `${lab.id}/${customName}`) {
      const why = NAME.test(customName)
        ? "already names another scenario"
        : `isn't a valid name (up to 80 ASCII letters, digits, ".", "_" or "-")`;
      onWarning(
        `assay: ${file}, line ${line}: ${JSON.stringify(customName)} ${why}; using ${name}`,
      );
    }
    const aliases = [...(cases.get(name)?.aliases ?? []), byLine];
    // Keep the name that earlier versions gave this line, as known-failing lists may use it.
    if (others.length > 1 && customName !== (others[2] ?? "")) {
      aliases.push(NAME.test(others[2] ?? "") ? `${lab.id}/${others[2]}` : nameScenario(scenario));
    }
    const stated_sha256 = others.find((text) => SHA256_DIGITS.test(text))?.toLowerCase();
    cases.set(name, { name, aliases, scenario, stated_sha256 });
  }
  return [...cases.values()];
}

/** Finds the name in the cells after the flags, or "". Built-in suites have size, hash and name. */
function givenName(cells: readonly string[]): string {
  const [first = "", second = "", third] = cells;
  if (cells.length <= 1) return first;
  const isSuite = SHA256_DIGITS.test(second) || (/^\d+$/.test(first) && third !== undefined);
  if (isSuite && (third !== undefined || /^\d*$/.test(first))) return third ?? "";
  return cells.find((cell) => cell !== "" && !SHA256_DIGITS.test(cell)) ?? "";
}

function scenarioOfLine(lab: Lab, flags: string, where: string): Scenario {
  try {
    return scenarioOfFlags(lab, flags);
  } catch (error) {
    throw new UsageError(`${where}: ${error instanceof Error ? error.message : error}`);
  }
}

/**
 * Draws `count` random scenarios of a lab, named by the hashes of their flags. Every second one
 * stops at its heal if it can, because a final dump doesn't show when the heal happened.
 */
export function randomCases(
  lab: Lab,
  draws: Draws,
  count: number,
  isWanted = (_: ReadonlyMap<string, string>) => true,
): SuiteCase[] {
  const cases: SuiteCase[] = [];
  while (cases.length < count) {
    const parameters = lab.random(draws);
    const variants = cases.length % 2 === 1 ? [stopAtHeal(lab, parameters)] : [];
    const wanted = [...variants, parameters].find(isWanted);
    if (wanted !== undefined) cases.push(new RandomCase(lab, wanted));
  }
  return cases;
}

function stopAtHeal(
  { catch_up, parameters: declared }: Lab,
  parameters: ReadonlyMap<string, string>,
): ReadonlyMap<string, string> {
  if (!catch_up?.hasCut(Object.fromEntries(parameters))) return parameters;
  const { stop } = catch_up.parameters;
  return new Map(parameters).set(stop, declared[stop]?.example ?? "");
}

export function failoverCases(
  lab: Lab,
  plan: FailoverPlan,
  draws: Draws,
  count: number,
): SuiteCase[] {
  return Array.from({ length: count }, () => new RandomCase(lab, plan.draw(draws)));
}

/** Builds its scenario lazily: there may be 100,000 cases, most of which never run. */
class RandomCase implements SuiteCase {
  private readonly make: () => Scenario;
  private made: Scenario | null = null;

  constructor(lab: Lab, parameters: ReadonlyMap<string, string>) {
    this.make = () => lab.scenario(parameters);
  }

  get scenario(): Scenario {
    this.made ??= this.make();
    return this.made;
  }

  get name(): string {
    return nameScenario(this.scenario);
  }
}

/** Whether `suite` means the `auto` suite. A file of that name wins, unless it is an old report. */
function isAutoSuite(suite: string): boolean {
  return suite === AUTO && (!isFile(suite) || isOldReport(suite));
}

export async function autoSuiteIn(lab: Lab, suite: string): Promise<AutoSuite | null> {
  return isAutoSuite(suite) ? loadAutoSuite(lab) : null;
}

/** Loads the cases of a fixed suite or suite file. Throws a UsageError if there are none. */
export function suiteCases(lab: Lab, suite: string): SuiteCase[] {
  if (isAutoSuite(suite)) throw new UsageError(describeAutoRefusal(lab));
  const named = suiteById(lab.suites, suite);
  const all =
    named === null ? parseSuite(lab, readSuiteFile(lab, suite), suite) : casesOf(lab, named);
  if (all.length > 0) return all;
  throw new UsageError(`${suite} contains no scenarios`);
}

/** Chooses the cases that a suite gives a program whose only optional flags are the required ones. */
export async function chooseAssumedCases(lab: Lab, suite: string, settings = NO_SETTINGS) {
  const auto = await autoSuiteIn(lab, suite);
  const request = await requestSuite(lab, auto, auto?.cases ?? suiteCases(lab, suite), settings);
  return [...planSuite(request, assumedCapabilities(settings)).keys()];
}

/** Which cases to examine: those that match `--scenario` and no `--skip`. */
interface ScenarioSelection {
  readonly scenario?: string | undefined;
  readonly skip?: readonly string[];
}

/**
 * Selects cases by name patterns, with or without the lab's id. Throws a UsageError if no case
 * remains.
 */
export function selectCasesByPattern<T extends NamedCase>(
  all: readonly T[],
  { scenario, skip = [] }: ScenarioSelection,
): T[] {
  const skipped = new Set(skip.flatMap((glob) => matchingCases("--skip", glob, all)));
  const asked = scenario === undefined ? all : matchingCases("--scenario", scenario, all);
  const selected = asked.filter((testCase) => !skipped.has(testCase));
  if (selected.length > 0) return selected;
  throw new UsageError(
    `--skip ${skip.join(",")} skips every case; keep at least one of ${describeCases(asked)}`,
  );
}

/** Finds the cases that match a glob. Throws a UsageError if there are none. */
export function matchingCases<T extends NamedCase>(
  option: string,
  glob: string,
  all: readonly T[],
): T[] {
  const matches = nameMatcher(glob);
  const matched = all.filter(({ name, aliases = [] }) => [name, ...aliases].some(matches));
  if (matched.length > 0) return matched;
  throw new UsageError(
    `${option} ${glob} matches no case; ${didYouMean(glob, all.map(shortName), `the cases are ${describeCases(all)}`)}`,
  );
}

function readSuiteFile({ suites }: Lab, file: string): string {
  const ids = [...suites.map(({ id }) => id), AUTO];
  const names = ids.map((id) => `"${id}"`).join(", ");
  return readTextFile("--suite", file, didYouMean(file, ids, `expected ${names} or a file`));
}

export function largeCaseOf(lab: Lab): SuiteCase | null {
  if (lab.large === undefined) return null;
  return { name: `${lab.id}/${LARGE}`, scenario: lab.scenario(lab.large), is_large: true };
}

/** The cases of all built-in suites. A case occurs once for each suite that has it. */
export async function listAllCases(lab: Lab): Promise<SuiteCase[]> {
  const fixed: SuiteCase[] = lab.suites.flatMap((suite) => casesOf(lab, suite));
  return fixed.concat((await loadAutoSuite(lab))?.cases ?? [], largeCaseOf(lab) ?? []);
}
