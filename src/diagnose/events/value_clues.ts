import type { Lab } from "../../labs/lab.ts";
import type { EventRecord } from "./event_lines.ts";

/**
 * A clue about a wrong value in a message. It may be a coincidence, but often shows which value the
 * program used instead.
 */
export type ValueClue =
  | { readonly kind: "off"; readonly by: 1 | -1 }
  /** The wrong value equals the field `name` of the handled message, or of the node's state. */
  | { readonly kind: "message" | "state"; readonly name: string; readonly value: string };

interface WrongValue {
  readonly expected: EventRecord | null;
  readonly actual: EventRecord | null;
  readonly members: readonly { readonly member: string }[];
  readonly cause: { readonly event: EventRecord | null };
}

/** Smaller numbers match by chance too often to be clues. */
const MIN_CLUE_VALUE = 3;
/** A value that occurs in more places than this is too ambiguous to be a clue. */
const MAX_PLACES = 3;

/**
 * Finds clues about the first wrong value of a sent message. `state` is the sender's state in the
 * correct run, before it acts.
 */
export function valueClues(
  { timers = [], scope }: Pick<Lab, "timers" | "scope">,
  { expected, actual, members: [first], cause }: WrongValue,
  state: EventRecord = {},
): ValueClue[] {
  if (expected?.["kind"] !== "sent" || !first?.member.startsWith("contents.")) return [];
  const path = first.member.slice("contents.".length);
  const [expectedValues, actualValues, receivedValues] = [
    contentsOf(expected),
    contentsOf(actual),
    contentsOf(cause.event),
  ];
  const placesOf = (name: string): ValueClue[] => {
    const value = actualValues.get(name) ?? "";
    if (
      !/^[\d.]*[1-9][\d.]*$/.test(value) ||
      (!value.includes(".") && Number(value) < MIN_CLUE_VALUE)
    )
      return [];
    // Match terms only with terms, because a term equals an index only by chance.
    const isTerm = (fieldName: string) => fieldName.includes(scope.reign?.word ?? "");
    const isEqual = ([otherName, otherValue]: [string, string]) =>
      otherValue === value && (value.includes(".") || isTerm(otherName) === isTerm(name));
    const inMessage = [...receivedValues].filter(isEqual);
    const inState = Object.entries(state)
      .filter(([column]) => !timers.some(({ deadline }) => deadline === column))
      .map(([column, cell]) => peerEntry(column, String(cell), expected["to"]))
      .filter(isEqual);
    return [
      ...inMessage.map(([name]) => ({ kind: "message", name, value }) as const),
      ...inState.map(([name]) => ({ kind: "state", name, value }) as const),
    ];
  };
  // Try the whole zxid or ballot first, because it is a stronger clue than one component.
  const names = [path.replace(/\.\w+$/, ""), path];
  const places = names.map(placesOf).find((clues) => clues.length > 0) ?? [];
  const by = Number(actualValues.get(path)) - Number(expectedValues.get(path));
  return [
    ...(by === 1 || by === -1 ? [{ kind: "off", by } as const] : []),
    ...(places.length > MAX_PLACES ? [] : places),
  ];
}

/**
 * Picks one peer's name and value from a column such as `0:22 2:53`. Returns other columns as they
 * are.
 */
export function peerEntry(column: string, value: string, peer: unknown): [string, string] {
  const entry = value.split(" ").find((pair) => pair.startsWith(`${peer}:`));
  return entry === undefined ? [column, value] : [`${column}[${peer}]`, entry.split(":")[1] ?? ""];
}

/**
 * A message's values by path. A pair such as a zxid also gets a combined entry, as in a trace:
 * `1.5`.
 */
function contentsOf(message: EventRecord | null): Map<string, string> {
  const valuesByName = new Map<string, string>();
  const visit = (value: object, prefix: string): void => {
    for (const [name, child] of Object.entries(value)) {
      const isWhole = typeof child === "object" && child !== null;
      valuesByName.set(prefix + name, isWhole ? Object.values(child).join(".") : String(child));
      if (isWhole) visit(child, `${prefix}${name}.`);
    }
  };
  visit(message?.["contents"] ?? {}, "");
  return valuesByName;
}
