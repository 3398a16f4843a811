import { runScenarioSync } from "../../src/labs/expected.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import { type Bug, type BugVariant, variantsOf } from "../../src/labs/parts/bug.ts";

/** The dump of a program with a protocol bug, an encoding bug or both. */
export function dumpWith(scenario: Scenario, ...variants: readonly BugVariant[]): Uint8Array {
  const kindOf = ({ bug }: BugVariant) => scenario.lab.bugs.find(({ id }) => id === bug)?.kind;
  const protocol = variants.find((variant) => kindOf(variant) === "protocol");
  const encoding = variants.find((variant) => kindOf(variant) === "encoding");
  if ([protocol, encoding].filter(Boolean).length !== variants.length) throw new Error("no bug");
  return runScenarioSync(scenario, protocol === undefined ? {} : { bugs: [protocol] }).dump(
    encoding,
  );
}

/** All variants of the lab's observable bugs. */
export function variants(lab: Lab, kind?: Bug["kind"]): BugVariant[] {
  return lab.bugs
    .filter((bug) => bug.is_observable && (kind === undefined || bug.kind === kind))
    .flatMap(variantsOf);
}

/**
 * Known bugs that only `thorough` detects. Users have saved the scenarios of `catalogue`, so new
 * bugs don't extend it.
 */
export const ONLY_IN_THOROUGH: Record<string, string[]> = {
  kv: ["heal-aliased-log"],
  raft: [
    "granted-vote-no-reset",
    "vote-needs-length-too",
    "refused-append-no-reset",
    "commit-before-check",
    "reject-jumps-back",
  ],
};

/** The known bugs that no fixed suite catches, by lab. */
export const ONLY_IN_AUTO: Readonly<Record<string, readonly string[]>> = {
  kv: ["heal-forgotten", "heal-live-log"],
};
