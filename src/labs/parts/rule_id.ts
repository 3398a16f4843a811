/**
 * Identifies a rule of the specification, or one of its steps, as `page#anchor`.
 *
 * - A rule is a section (`kernel#Ticks-and-messages`), a message handler (`LAB#Commit`) or a
 *   procedure (`LAB#try_commit`).
 * - A step adds a dot and its bold label or row name (`LAB#on_tick.Leader`), else its number
 *   (`LAB#propose.2`), else the next letter (`LAB#try_commit.b`).
 */
export type RuleId = `${string}#${string}`;

/** Splits `LAB.md, "Node state"` into its page and section. Returns null for other strings. */
export function readReference(
  reference: string,
): { readonly page: string; readonly section: string } | null {
  const [, page, section] = /^(\w+)\.md, "(.+)"$/.exec(reference) ?? [];
  return page === undefined || section === undefined ? null : { page, section };
}

/** Converts a reference such as `LAB.md, "Commit{e, z}"` to a rule id; null for other strings. */
export function ruleOfSection(reference: string): RuleId | null {
  const named = readReference(reference);
  const title = named?.section.replace(/\{.*/, "").replace(/\W+/g, "-");
  return named && `${named.page}#${title}`;
}

/** Returns the id of the rule that contains a step. A rule's id is returned unchanged. */
export function ruleOfStep(step: RuleId): RuleId {
  return step.split(".")[0] as RuleId;
}
