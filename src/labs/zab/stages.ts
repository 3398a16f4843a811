import type { RunStage } from "../parts/stages.ts";

const section = 'zab.md, "In words"';

export const stages: readonly RunStage[] = [
  {
    fields: ["role"],
    step: "The election",
    section,
    action: "finished the election (role is Looking)",
    correct: "roles",
  },
  {
    fields: ["accepted_epoch"],
    step: "Discovery",
    section,
    action: "accepted an epoch",
    correct: "roles and accepted epochs",
    rows: ["epochs"],
  },
  {
    fields: ["current_epoch"],
    step: "Synchronization",
    section,
    action: "synchronized (current_epoch is 0)",
    correct: "roles and epochs",
  },
  {
    fields: ["last_zxid", "history[]"],
    step: "Broadcast",
    section,
    action: "stored a proposal",
    correct: "roles, epochs and histories",
    follower_rows: ["history_len"],
    trigger: {
      name: "the command schedule and the choice of leader",
      section: 'zab.md, "Cluster loop"',
    },
  },
  {
    fields: ["last_committed"],
    step: "Committing",
    section,
    action: "committed a transaction",
    correct: "roles, epochs, histories and commits",
  },
];
