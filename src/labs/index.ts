import type { Lab } from "./lab.ts";
import { findLabIn, loadLabs } from "./lab_entry.ts";
import { REGISTRY } from "./registry.ts";

/** All labs, loaded eagerly so that the CLI can use them synchronously. */
export const LABS = await loadLabs(REGISTRY);

/** Finds a lab by id. Throws a Problem that lists the valid ids. */
export function findLab(id: string): Lab {
  return findLabIn(LABS, id);
}
