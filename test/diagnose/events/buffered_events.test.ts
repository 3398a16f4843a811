import { expect, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { BufferedEvents } from "../../../src/diagnose/events/buffered_events.ts";

test("stores each event and its step while the buffer grows", () => {
  const events = Array.from({ length: 5_000 }, (_, i) => ({ kind: "put", tick: i >> 1, value: i }));
  const buffered = new BufferedEvents();
  for (const event of events) buffered.add(event);
  expect(
    events.filter((event, i) => !buffered.isAt(i, event) || buffered.stepAt(i) !== event.tick),
  ).toEqual([]);
  expect([buffered.isAt(1, events[0]), buffered.isAt(10, { ...events[10], value: 1 })]).toEqual([
    false,
    false,
  ]);
  expect([buffered.firstFrom(7), buffered.firstFrom(2_500), buffered.stepAt(5_000)]).toEqual([
    14,
    -1,
    Infinity,
  ]);
});

test("stores no event beyond the byte limit", () => {
  const buffered = new BufferedEvents();
  const key = "k".repeat(LIMITS.kept_event_bytes / 8);
  for (let tick = 0; tick < 8; tick++) buffered.add({ tick, key });
  expect(buffered.count).toBe(7);
  buffered.release();
});
