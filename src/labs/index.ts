import type { Lab } from "./lab.ts";
import { findLabIn, loadLabs } from "./lab_entry.ts";
import { REGISTRY } from "./registry.ts";

/** All labs, loaded. The command line uses them without waiting. */
export const LABS = await loadLabs(REGISTRY);

/** Finds a lab by its id. Throws a Problem that names the valid ids. */
export function findLab(id: string): Lab {
  return findLabIn(LABS, id);
}
