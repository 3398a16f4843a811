import type { RunContext } from "../../base/run_context.ts";
import type { Hypothesis } from "../hypotheses/hypotheses.ts";
import type { CaseEvidence, Evidence } from "../program/evidence.ts";
import { numberingOf } from "./numbering.ts";
import { digestsTablePath, dumpTablePath, type TableQuery, tableMatcher } from "./suite_table.ts";

/**
 * Looks up the hypotheses that reproduce all final dumps of a suite, in search order. Known bugs
 * must reproduce the digests too. Returns null if the index is missing, stale or doesn't cover the
 * evidence.
 */
export async function lookUpSuite(
  { lab, cases }: Evidence,
  runContext: RunContext | undefined,
): Promise<Hypothesis[] | null> {
  const isCovered = cases.every(
    ({ scenario, states }) => scenario.listed && scenario.after === null && states.length === 0,
  );
  const digests = isCovered && (await runContext?.readIndex?.(digestsTablePath(lab.id)));
  if (!digests) return null;
  const numbering = await numberingOf(lab);
  if (!digests.endsWith(`\n${numbering.sha256}\n`)) return null;
  const dumps = (await runContext?.readIndex?.(dumpTablePath(lab.id))) ?? "";
  const givesDumps = tableMatcher(dumps, queriesOf(cases, "final"));
  const givesDigests = tableMatcher(digests, queriesOf(cases, "digestsHash"));
  if (givesDumps === null || givesDigests === null) return null;
  const matching = new Set(
    numbering.hypotheses.filter(
      (hypothesis, number) =>
        givesDumps(number) && (hypothesis.changes > 0 || givesDigests(number)),
    ),
  );
  return numbering.searched.filter((hypothesis) => matching.has(hypothesis));
}

function queriesOf(cases: readonly CaseEvidence[], output: "final" | "digestsHash"): TableQuery[] {
  return cases.flatMap(({ scenario, [output]: hash }) =>
    hash === null ? [] : { ...hash, scenario: scenario.listed?.id ?? "" },
  );
}
