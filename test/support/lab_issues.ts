import { ENDPOINTS } from "../../src/api/routes/index.ts";
import { instantiateScenario, offeredScenarios } from "../../src/labs/define.ts";
import type { Lab, Scope } from "../../src/labs/lab.ts";
import type { Bug } from "../../src/labs/parts/bug.ts";
import { type EventKind, SHARED_EVENT_KINDS } from "../../src/labs/parts/events.ts";
import type { ParameterDeclarations } from "../../src/labs/parts/parameter_types.ts";
import { CONTRACT_FLAGS } from "../../src/labs/parts/reserved.ts";
import type { Suite } from "../../src/labs/parts/suite.ts";
import { UNGENERATED_SUITE } from "../../src/labs/parts/suite_data.ts";
import { PAGE_PARAMETERS } from "../../src/report/links/page_url.ts";
import { checkLayout } from "./check_layout.ts";

const NAME = /^[a-z][a-z0-9_]*$/;
const HASH = /^[0-9a-f]{64}$/;
const ID = /^[a-z][a-z0-9-]*$/;
/** The command line's options are checked in options.node.test.ts, because they need Node. */
const RESERVED_PARAMETERS = new Set([
  ...ENDPOINTS.flatMap(({ query }) => Object.keys(query)),
  ...PAGE_PARAMETERS,
  "scenario",
  "after",
]);

/** Checks what the types can't about a lab's declarations. Returns one message per issue. */
export function findLabIssues(lab: Lab): string[] {
  const names = (["title", "summary", "specification", "step_name", "program"] as const).flatMap(
    (name) => (lab[name].trim() === "" ? [`its ${name} is empty`] : []),
  );
  return [
    ...(ID.test(lab.id) ? [] : [`its id is ${JSON.stringify(lab.id)}; expected a-z, 0-9 and -`]),
    ...names,
    ...findParameterIssues(lab.parameters),
    ...findSuiteIssues(lab.suites, lab.bugs),
    ...findScopeIssues(lab.scope),
    ...findEventIssues(lab.events),
    ...findDuplicateIds("runbook row", lab.runbook),
    ...findDuplicateIds("invariant", lab.invariants),
    ...findDumpInvariantIssues(lab),
    ...findDuplicateIds("bug", lab.bugs),
    ...findBugIssues(lab),
    ...findLayoutIssues(lab),
    ...findEquivalentScenarios(lab),
  ];
}

function findLayoutIssues({ layout }: Lab): string[] {
  try {
    checkLayout(layout);
    return [];
  } catch (error) {
    return [`its layout: ${(error as Error).message}`];
  }
}

/** A lab maps equivalent parameters to the last scenario that has them. */
function findEquivalentScenarios(lab: Lab): string[] {
  return offeredScenarios(lab).flatMap((scenario) => {
    const { listed } = instantiateScenario(lab, scenario);
    return listed === scenario ? [] : [`scenarios ${scenario.id} and ${listed?.id} are the same`];
  });
}

function findDuplicates(what: string, ids: readonly string[]): string[] {
  const twice = ids.filter((id, i) => ids.indexOf(id) < i);
  return [...new Set(twice)].map((id) => `${what} ${id} is declared twice`);
}

function findDuplicateIds(what: string, all: readonly { readonly id: string }[]): string[] {
  const ids = all.map(({ id }) => id);
  return findDuplicates(what, ids);
}

function findParameterIssues(declaration: ParameterDeclarations): string[] {
  const parameters = Object.entries(declaration);
  const issues = parameters.flatMap(([name, { flag, type, example }]) => {
    const parameterIssues: string[] = [];
    if (!NAME.test(name)) {
      parameterIssues.push(
        `parameter ${JSON.stringify(name)} isn't a name; expected a-z, 0-9 and _`,
      );
    }
    if (RESERVED_PARAMETERS.has(name)) {
      parameterIssues.push(`parameter ${name} has a name reserved for the API or the web UI`);
    }
    if (!/^--[a-z][a-z0-9-]*$/.test(flag)) {
      parameterIssues.push(
        `parameter ${name} has the flag ${JSON.stringify(flag)}; expected --word`,
      );
    }
    if (CONTRACT_FLAGS.has(flag)) {
      parameterIssues.push(`parameter ${name} has the flag ${flag}, which is reserved for output`);
    }
    if (type.parse(example) === null) {
      parameterIssues.push(
        `parameter ${name} has the example ${JSON.stringify(example)}; expected ${type.expected}`,
      );
    }
    return parameterIssues;
  });
  return [
    ...issues,
    ...findDuplicates(
      "flag",
      parameters.map(([, { flag }]) => flag),
    ),
  ];
}

function findSuiteIssues(suites: readonly Suite[], bugs: readonly Bug[]): string[] {
  if (suites.length === 0) return ["it has no suites"];
  const issues = suites.flatMap(({ id, version, scenarios, kills }) => {
    const isSearched = version !== UNGENERATED_SUITE.version;
    const suiteIssues = scenarios.length === 0 && isSearched ? [`suite ${id} has no scenario`] : [];
    for (const { id: scenario, sha256, digests_sha256, size_bytes } of scenarios) {
      if (!HASH.test(sha256) || size_bytes < 1) {
        suiteIssues.push(`scenario ${scenario} of suite ${id} lacks its dump's hash or size`);
      }
      // In a new lab, this hash is empty until `npm run suites` computes it.
      if (!HASH.test(digests_sha256) && digests_sha256 !== "") {
        suiteIssues.push(`scenario ${scenario} of suite ${id} has no hash of its digests`);
      }
    }
    suiteIssues.push(...findDuplicateIds("scenario", scenarios));
    for (const [bug, rows] of Object.entries(kills)) {
      const known = bugs.find((candidate) => candidate.id === bug);
      if (known === undefined) suiteIssues.push(`suite ${id} names the unknown bug ${bug}`);
      else if (rows.length !== known.variants) {
        suiteIssues.push(
          `suite ${id} has ${rows.length} rows for ${bug}; expected ${known.variants}, one for each variant`,
        );
      }
      if (rows.some((row) => row.length !== scenarios.length)) {
        suiteIssues.push(
          `the rows for ${bug} in suite ${id} must have length ${scenarios.length}, one character per scenario`,
        );
      }
    }
    return suiteIssues;
  });
  // Suites may share a scenario, but only as the same object.
  const scenarios = new Set(suites.flatMap((suite) => suite.scenarios));
  return [
    ...issues,
    ...findDuplicateIds("suite", suites),
    ...findDuplicateIds("scenario", [...scenarios]),
  ];
}

function findScopeIssues({
  columns,
  hidden = [],
  state,
  row_name,
  message_types,
}: Scope): string[] {
  const column = columns.find(({ name }) => name === state);
  const issues =
    column === undefined
      ? [`its scope's state column ${state} doesn't exist`]
      : (column.values ?? []).length === 0
        ? [`the state column ${state} must list its values, which determine node colours`]
        : [];
  return [
    ...issues,
    ...(row_name.trim() === "" ? ["the row_name of its scope is empty"] : []),
    ...findDuplicates(
      "column",
      [...columns, ...hidden].map(({ name }) => name),
    ),
    ...findDuplicates("message type", message_types),
  ];
}

function findEventIssues(kinds: readonly EventKind[]): string[] {
  const issues = kinds.flatMap(({ kind, members }) => {
    const fieldNames = ["kind", "tick", "node", ...members.map(({ name }) => name)];
    return findDuplicates(`the ${kind} event's field`, fieldNames);
  });
  const all = [...SHARED_EVENT_KINDS, ...kinds.map(({ kind }) => kind)];
  return [...issues, ...findDuplicates("event kind", all)];
}

function findDumpInvariantIssues({ invariants, dump_invariants = [] }: Lab): string[] {
  const stated = new Map(invariants.map(({ id, statement }) => [id, statement]));
  return [
    ...findDuplicateIds("dump invariant", dump_invariants),
    ...dump_invariants
      .filter(({ id, statement }) => (stated.get(id) ?? statement) !== statement)
      .map(
        ({ id }) => `invariant ${id} has different statements in invariants and dump_invariants`,
      ),
  ];
}

function findBugIssues({ bugs, runbook }: Lab): string[] {
  const rows = new Set(runbook.map(({ id }) => id));
  return bugs.flatMap(({ id, kind, variants, runbook: row }) => [
    ...(kind === "transport"
      ? [`bug ${id} has kind transport; expected protocol or encoding`]
      : []),
    ...(variants < 1 ? [`bug ${id} has no variant`] : []),
    ...(row !== null && !rows.has(row) ? [`bug ${id} names the unknown runbook row ${row}`] : []),
  ]);
}
