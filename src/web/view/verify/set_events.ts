import { useEffect, useState } from "preact/hooks";
import { firstOf } from "../../../report/page_url.ts";
import { ask } from "../../engine/client.ts";
import type { HeldInSet } from "./dropped_set.ts";
import type { HandedOver } from "./submission.ts";

/**
 * Compares the events that came with a set of dumps if all dumps are right, or if the open one `isUnexplained`. Opens wrong events.
 * Returns whether it still compares them, and whether it has found them right.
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
      const [wrong, unread]: [HeldInSet[], HeldInSet[]] = [[], []];
      for (const one of sought) {
        const isRight = await areEventsRight(one).catch(() => null);
        if (!isWanted) return;
        if (isRight !== true) (isRight === null ? unread : wrong).push(one);
      }
      // Opening a listing that can't be compared says why.
      const all = [
        ...wrong.sort((a, b) => (a.events?.size ?? 0) - (b.events?.size ?? 0)),
        ...unread,
      ];
      if (all[0] !== undefined) await openEvents(all[0], all);
    };
    compare().then(() => isWanted && setCompared(opened));
    return () => {
      isWanted = false;
    };
  }, [opened, isComparing]);
  return {
    isComparing,
    areRight: opened !== null && opened === compared && !set.some((one) => one.hasWrongEvents),
  };
}

async function areEventsRight({ lab, scenario, events }: HeldInSet): Promise<boolean> {
  const listing = new Uint8Array((await events?.arrayBuffer()) ?? []);
  return ask("are_events_right", { subject: { ...firstOf(lab), scenario }, listing });
}
