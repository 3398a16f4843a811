import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { TimeLimit } from "../../../../src/cli/program/process/time_limit.ts";

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
});

test("a time limit passes once, shortly after its time", () => {
  const onPassed = vi.fn();
  const timeLimit = new TimeLimit(1000, onPassed);
  vi.advanceTimersByTime(1000);
  expect(timeLimit.hasPassed).toBe(false);
  vi.advanceTimersByTime(50);
  expect(timeLimit.hasPassed).toBe(true);
  vi.advanceTimersByTime(1000);
  expect(onPassed).toHaveBeenCalledOnce();
});

test("an hour in which no timer runs hardly counts", () => {
  const timeLimit = new TimeLimit(1000);
  const now = performance.now.bind(performance);
  const spy = vi.spyOn(performance, "now").mockImplementation(() => now() + 3_600_000);
  onTestFinished(() => spy.mockRestore());
  vi.advanceTimersByTime(700);
  expect(timeLimit.hasPassed).toBe(false);
  vi.advanceTimersByTime(400);
  expect(timeLimit.hasPassed).toBe(true);
});

test("a paused time limit keeps the time that it has left", () => {
  const timeLimit = new TimeLimit(1000);
  vi.advanceTimersByTime(600);
  timeLimit.pause();
  vi.advanceTimersByTime(5000);
  timeLimit.resume();
  vi.advanceTimersByTime(350);
  expect(timeLimit.hasPassed).toBe(false);
  vi.advanceTimersByTime(100);
  expect(timeLimit.hasPassed).toBe(true);
});
