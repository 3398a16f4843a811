import { plural } from "../../base/text/plural.ts";
import type { Case, Cross } from "../exam.ts";

/** Describes why a cross exam's case fails although the programs agree. */

export interface SharedFault {
  /** Code scanning identifies its alerts by this, so keep it stable. */
  readonly id: string;
  /** A clause that follows "the programs agree, but". */
  readonly clause: string;
  readonly detail: string;
}

export function sharedFaultOf(cross?: Cross): SharedFault | undefined {
  const { invariants: check, baseline, outputs } = cross ?? {};
  if (check !== undefined && "fails_case" in check) {
    if (check.result === "bad-dump")
      return { id: "bad-dump", clause: "their dump can't be checked", detail: check.detail };
    const { invariant, detail } = check;
    const clause = "their dump violates an invariant";
    return { id: `invariant/${invariant}`, clause, detail: `${invariant}: ${detail}` };
  }
  if (!baseline?.fails_case) return undefined;
  const source = baseline.is_listed ? "cases.tsv lists" : "the published hash is";
  const detail = `they give ${outputs?.[0]?.sha256}, but ${source} ${baseline.sha256}`;
  return { id: "wrong-hash", clause: "their hash is wrong", detail };
}

/** Builds a clause for each kind of shared fault in the cases. */
export function describeSharedFaultCounts(cases: readonly Case[]): string[] {
  const faults = cases.flatMap(({ cross }) => sharedFaultOf(cross) ?? []);
  return [...Map.groupBy(faults, ({ clause }) => clause)].map(
    ([clause, { length }]) => `all agree in ${plural(length, "case")}, but ${clause}`,
  );
}
