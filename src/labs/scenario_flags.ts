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

/** The flags of a scenario that are Assay's own, and not the original lab's, without dashes. */
export function assayFlagsOf({ lab, query }: Scenario): string[] {
  return assayFlagsIn(
    lab,
    query.map(([name]) => name),
  );
}

/** The first flag of a scenario that --without names. */
export function leftOutFlagOf(scenario: Scenario, without: readonly string[]): string | undefined {
  return assayFlagsOf(scenario).find((flag) => without.includes(flag));
}

/** Like {@link assayFlagsOf}, for names of parameters. */
export function assayFlagsIn(lab: Lab, names: readonly string[]): string[] {
  return names.flatMap((name) => {
    const parameter = lab.parameters[name];
    return parameter?.extension ? parameter.flag.slice(2) : [];
  });
}

/** The flags that choose a replica and end a run after its heal, without dashes; null if the lab has none. */
export function catchUpFlagsOf(
  lab: Lab,
): { readonly replica: string; readonly stop: string } | null {
  if (lab.catch_up === undefined) return null;
  const { replica, stop } = lab.catch_up.parameters;
  const [replicaFlag = "", stopFlag = ""] = assayFlagsIn(lab, [replica, stop]);
  return { replica: replicaFlag, stop: stopFlag };
}
