import { Problem } from "../base/errors.ts";
import { magicOf } from "../dumps/layout/layout.ts";
import type { Lab } from "./lab.ts";
import type { LabIds } from "./usual_names.ts";

/** A lab that is loaded on demand, since most requests need only one. */
export interface LabEntry extends LabIds {
  /** A copy of the lab's name, so that labs can be listed without loading them. */
  readonly name: string;
  /** The magic that the lab's dumps start with; null if there is none. */
  readonly magic: string | null;
  load(): Promise<Lab>;
}

/** The labs that an app serves. Examples use the first one. */
export type Registry = readonly [LabEntry, ...LabEntry[]];
export type Labs = readonly [Lab, ...Lab[]];

export async function loadLabs(registry: Registry): Promise<Labs> {
  const [first, ...others] = registry;
  return Promise.all([first.load(), ...others.map((entry) => entry.load())]);
}

/** Wraps already loaded labs in a registry. */
export function registryOf([first, ...others]: Labs): Registry {
  return [toLabEntry(first), ...others.map(toLabEntry)];
}

function toLabEntry(lab: Lab): LabEntry {
  const { id, name, layout } = lab;
  return { id, name, magic: magicOf(layout), load: async () => lab };
}

export function findLabByMagic(registry: Registry, dump: Uint8Array): LabEntry | null {
  const hasMagic = ({ magic }: LabEntry): boolean =>
    magic !== null && [...magic].every((letter, i) => letter.charCodeAt(0) === dump[i]);
  return registry.find(hasMagic) ?? null;
}

/** Finds a lab or a registry entry by id. Throws a Problem that lists the valid ids. */
export function findLabIn<T extends LabIds>(all: readonly T[], id: string, advice?: string): T {
  const match = all.find((lab) => lab.id === id);
  if (match !== undefined) return match;
  const detail = describeUnknownLab(all, id, advice);
  throw new Problem("not-found", [{ parameter: "lab", detail }]);
}

/** `advice` says how to test a lab that isn't among `all`. */
export function describeUnknownLab(
  all: readonly LabIds[],
  id: string,
  advice = "For any other lab, create a custom lab's folder: see docs/course.md#test-the-other-labs",
): string {
  const unknown = `unknown lab ${JSON.stringify(id.slice(0, 80))}`;
  const known = all.map((lab) => lab.id).join(", ");
  return `${unknown}; expected one of ${known}. ${advice}`;
}
