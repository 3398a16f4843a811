import { type Errata, MULTIPLIER_ERRATUM } from "../parts/errata.ts";

export const errata: Errata = {
  items: [
    MULTIPLIER_ERRATUM,
    {
      course: "the first Heartbeat and the timer on a Prepare are left open",
      instead:
        "Reset the election timer on a granted Prepare, and let a new leader send a Heartbeat at once",
    },
  ],
  caveat: "Paxos scenario C passes with either the reset or the Heartbeat.",
};
