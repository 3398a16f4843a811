import { useEffect, useState } from "preact/hooks";
import { firstOf } from "../../../report/page_url.ts";
import { ask } from "../../engine/client.ts";
import type { HeldInSet } from "./dropped_set.ts";
import type { HandedOver } from "./submission.ts";

/**
 * Goes on to the events that came with a set of dumps, if they are wrong and the dumps say too little: all are right, or the open one
 * `isUnexplained`. Returns whether it still compares them.
 */
export function useEventsOfSet({ set, opened, openEvents }: HandedOver, isUnexplained: boolean) {
  const [compared, setCompared] = useState<HeldInSet | null>(null);
  const all = set.every(({ isRight }) => isRight) ? set : isUnexplained ? [opened] : [];
  const sought = all.filter((one): one is HeldInSet => one?.events != null);
  const isComparing = opened !== null && opened !== compared && sought.length > 0;
  useEffect(() => {
    if (!isComparing) return;
    let isWanted = true;
    const compare = async () => {
      const wrong: HeldInSet[] = [];
      for (const one of sought) {
        const isRight = await areEventsRight(one).catch(() => null);
        if (!isWanted) return;
        // Opening a listing that can't be compared says why.
        if (isRight === null) return openEvents(one);
        if (!isRight) wrong.push(one);
      }
      const [first] = wrong.toSorted((a, b) => (a.events?.size ?? 0) - (b.events?.size ?? 0));
      if (first !== undefined) await openEvents(first, wrong);
    };
    compare().then(() => isWanted && setCompared(opened));
    return () => {
      isWanted = false;
    };
  }, [opened, isComparing]);
  return isComparing;
}

async function areEventsRight({ lab, scenario, events }: HeldInSet): Promise<boolean> {
  const listing = new Uint8Array((await events?.arrayBuffer()) ?? []);
  return ask("are_events_right", { subject: { ...firstOf(lab), scenario }, listing });
}
