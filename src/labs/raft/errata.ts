import { type Errata, MULTIPLIER_ERRATUM } from "../parts/errata.ts";

export const errata: Errata = {
  items: [
    MULTIPLIER_ERRATUM,
    { course: "payloads are p00, p01", instead: "Use the payloads cmd-<i>, starting at cmd-0" },
    {
      course: "one page has empty heartbeats",
      instead: "Let a heartbeat carry the entries that the follower lacks",
    },
    {
      course: "next_index = match_index + 1 can skip an entry",
      instead: "After a successful reply, use match_index as the next prev_index",
    },
  ],
  caveat:
    "Raft's heartbeat and prev_index rules change a hash only together with the course's other rules.",
};
