import { describe, expect, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { normaliseEvents, readPrintedEvent } from "../../../src/diagnose/events/printed_events.ts";
import { readEvent } from "../../../src/diagnose/events/read_event.ts";
import { LABS } from "../../../src/labs/index.ts";
import { Draws } from "../../../src/labs/kernel/draws.ts";

const INSERTIONS = ["", " ", "0", "-", ".0", "\r", '"', "\\", "\\u0041", "9999999999", "é", "}"];

function resultOrError(work: () => unknown): unknown {
  try {
    return work();
  } catch (error) {
    return String(error);
  }
}

describe.each(LABS)("the events that a program of $id prints", (lab) => {
  const scenario = lab.scenario(new Map(Object.entries(lab.scenarios[0]?.parameters ?? {})));
  const log = [...streamEventLog(scenario, { from: 0, until: scenario.steps })].join("");
  const lines = log.trimEnd().split("\n");

  test("are the same with other spaces and line endings", () => {
    const variants = [
      log,
      log.trimEnd(),
      log.replaceAll("\n", "\r\n"),
      log.replaceAll(":1", ": 1"),
    ];
    for (const variant of variants) expect(normaliseEvents(lab, variant)).toBe(log);
  });

  test("are read as the parser reads them, however a line is damaged", { tags: "deep" }, () => {
    const draws = new Draws({ hi: 0, lo: 1 });
    for (let i = 0; i < 3_000; i++) {
      const line = draws.pick(lines);
      const at = draws.below(line.length + 1);
      const damaged = line.slice(0, at) + draws.pick(INSERTIONS) + line.slice(at + draws.below(2));
      expect(resultOrError(() => readPrintedEvent(lab, damaged))).toEqual(
        resultOrError(() => readEvent(lab, damaged)),
      );
      expect(resultOrError(() => normaliseEvents(lab, `${line}\n${damaged}\n`))).toBe(
        resultOrError(() => `${line}\n${JSON.stringify(readEvent(lab, damaged))}\n`),
      );
    }
  });

  test("are left out if there are too many", { tags: "deep" }, () => {
    expect(normaliseEvents(lab, `${lines[0]}\n`.repeat(LIMITS.verified_events + 1))).toBeNull();
  });
});
