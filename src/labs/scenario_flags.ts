import type { Lab, Scenario } from "./lab.ts";

/** The optional flags that a scenario uses, without dashes. */
export function optionalFlagsOf({ lab, query }: Scenario): string[] {
  return query.flatMap(([name]) => {
    const parameter = lab.parameters[name];
    return parameter === undefined || parameter.required ? [] : parameter.flag.slice(2);
  });
}

/** A scenario's command line without its optional flags. */
export function bareFlagsOf({ lab, query }: Scenario): string {
  const pairs = query.flatMap(([name, text]) => {
    const parameter = lab.parameters[name];
    return parameter?.required ? `${parameter.flag} ${text}` : [];
  });
  return pairs.join(" ");
}

/** Lists the scenario's flags that Assay defines and the course doesn't, without dashes. */
export function assayFlagsOf({ lab, query }: Scenario): string[] {
  return assayFlagsIn(
    lab,
    query.map(([name]) => name),
  );
}

/** Returns the first of Assay's own flags that the scenario uses and --without excludes. */
export function leftOutFlagOf(scenario: Scenario, without: readonly string[]): string | undefined {
  return assayFlagsOf(scenario).find((flag) => without.includes(flag));
}

/** Like {@link assayFlagsOf}, but takes parameter names. */
export function assayFlagsIn(lab: Lab, names: readonly string[]): string[] {
  return names.flatMap((name) => {
    const parameter = lab.parameters[name];
    return parameter?.extension ? parameter.flag.slice(2) : [];
  });
}

/**
 * Returns the flags that select a replica and stop a run after the heal, without dashes; null if
 * the lab has none.
 */
export function catchUpFlagsOf(
  lab: Lab,
): { readonly replica: string; readonly stop: string } | null {
  if (lab.catch_up === undefined) return null;
  const { replica, stop } = lab.catch_up.parameters;
  const [replicaFlag = "", stopFlag = ""] = assayFlagsIn(lab, [replica, stop]);
  return { replica: replicaFlag, stop: stopFlag };
}

/** Lists the flags that it takes to dump a follower while it is cut off, without dashes. */
export function partitionFlagsOf(lab: Lab): string[] {
  const parameters = lab.catch_up?.parameters;
  return parameters ? assayFlagsIn(lab, [parameters.replica, ...parameters.cut]) : [];
}
