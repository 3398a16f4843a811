import { setTimeout as pause } from "node:timers/promises";

/** Calls `sample` repeatedly until the returned function is called. */
export function poll(
  sample: () => void | Promise<void>,
  milliseconds: number,
): () => Promise<void> {
  let isOver = false;
  const ended = (async () => {
    while (!isOver) {
      await sample();
      await pause(milliseconds);
    }
  })();
  return () => {
    isOver = true;
    return ended;
  };
}
