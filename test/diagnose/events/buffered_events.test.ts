import { expect, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { BufferedEvents } from "../../../src/diagnose/events/buffered_events.ts";

test("stores each event and its step while the buffer grows", () => {
  const events = Array.from({ length: 5_000 }, (_, i) => ({ kind: "put", tick: i >> 1, value: i }));
  const kept = new BufferedEvents();
  for (const event of events) kept.add(event);
  expect(
    events.filter((event, i) => !kept.isAt(i, event) || kept.stepAt(i) !== event.tick),
  ).toEqual([]);
  expect([kept.isAt(1, events[0]), kept.isAt(10, { ...events[10], value: 1 })]).toEqual([
    false,
    false,
  ]);
  expect([kept.firstFrom(7), kept.firstFrom(2_500), kept.stepAt(5_000)]).toEqual([
    14,
    -1,
    Infinity,
  ]);
});

test("stores no event beyond the byte limit", () => {
  const kept = new BufferedEvents();
  const key = "k".repeat(LIMITS.kept_event_bytes / 8);
  for (let tick = 0; tick < 8; tick++) kept.add({ tick, key });
  expect(kept.count).toBe(7);
  kept.release();
});
