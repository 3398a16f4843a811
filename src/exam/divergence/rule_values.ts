import type { EventRecord } from "../../diagnose/events/event_lines.ts";
import type { Lab } from "../../labs/lab.ts";

/** A rule's inputs: the node's state before the step, and the message that it handles. */
export interface RuleInputs {
  readonly step: number;
  readonly node: number;
  /** Keyed by trace column name. */
  readonly state: Readonly<Record<string, string | number>>;
  readonly message: EventRecord | null;
}

/**
 * Lists the values that a quoted rule reads: one line for the node's fields that it mentions, and
 * one for the message, if any.
 */
export function valuesOfRule(
  { scope, step_name }: Lab,
  { step, node, state, message }: RuleInputs,
  lines: readonly string[],
): string[] {
  const words = wordsIn(lines);
  const named = Object.entries(state).filter(
    ([name]) => name !== scope.row_name && wordsFor(name).some((word) => words.has(word)),
  );
  const values = named.map(([name, value]) => `${name} ${value}`).join(", ");
  const contents = message?.["contents"];
  return [
    ...(values === "" ? [] : [`${scope.row_name} ${node} before ${step_name} ${step}: ${values}`]),
    ...(contents === undefined
      ? []
      : [
          `${message?.["type"]} from ${scope.row_name} ${message?.["from"]}: ${formatContents(contents)}`,
        ]),
  ];
}

export function wordsIn(lines: readonly string[]): Set<string> {
  return new Set(lines.join(" ").match(/\w+/g));
}

/** The words that the specification may use for a column, such as "length" for `log_len`. */
function wordsFor(column: string): string[] {
  return column.endsWith("_len") ? [column, "length"] : [column];
}

/** Formats a message's contents without JSON punctuation: `ballot 2.0, slot 4`. */
export function formatContents(contents: unknown): string {
  return Object.entries(contents as object)
    .map(([name, value]) => `${name} ${formatValue(value)}`)
    .join(", ");
}

function formatValue(value: unknown): string {
  if (typeof value !== "object" || value === null) return String(value);
  const parts = Object.values(value);
  const isPair = parts.length === 2 && parts.every((part) => typeof part === "number");
  return isPair ? parts.join(".") : `(${formatContents(value)})`;
}
