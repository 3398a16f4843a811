import type { Registry } from "./lab_entry.ts";
import type { AutoSuiteData } from "./parts/auto_data.ts";
import type { LabIds } from "./usual_names.ts";

// biome-ignore format: a lab is one line.
/** All built-in labs. To add one, add a folder next to this file and a line here. */
export const REGISTRY: Registry = [
  { id: "zab", courseId: "db-19", name: "ZAB", magic: "DSEZAB01", load: async () => (await import("./zab/index.ts")).zab },
  { id: "kv", courseId: "db-20", name: "Key/value store", magic: "DSEDKV20", load: async () => (await import("./kv/index.ts")).kv },
  { id: "raft", courseId: "db-17", name: "Raft", magic: "DSERAFT1", load: async () => (await import("./raft/index.ts")).raft },
  { id: "paxos", courseId: "db-18", name: "Multi-Paxos", magic: "DSEPAX01", load: async () => (await import("./paxos/index.ts")).paxos },
];

/** Adds the course's name to a lab's id. */
export function labIdsOf({ id }: LabIds): LabIds {
  return { id, courseId: REGISTRY.find((entry) => entry.id === id)?.courseId };
}

/** Loads the scenarios that only the `auto` suite has, by lab id. A lab need not have one. */
export const AUTO_SUITES: Readonly<
  Record<string, () => Promise<{ readonly auto: AutoSuiteData }>>
> = {
  zab: () => import("./zab/auto.ts"),
  kv: () => import("./kv/auto.ts"),
  raft: () => import("./raft/auto.ts"),
  paxos: () => import("./paxos/auto.ts"),
};

/** The web UI's initial example, as in the README. Assay finds only this bug for its dump. */
export const DEFAULT_EXAMPLE = { lab: "zab", example: "A", bug: "counter-from-zero" } as const;
