import type { LabSummary } from "../engine/protocol.ts";

/** The case of any built-in suite with this name; undefined if there is none. */
export function scenarioNamed(
  { scenarios, unlisted }: LabSummary,
  name: string | null,
): LabSummary["unlisted"][number] | undefined {
  return [...scenarios, ...unlisted].find(({ id }) => id === name);
}
