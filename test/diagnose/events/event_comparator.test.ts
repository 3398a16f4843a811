import * as fc from "fast-check";
import { describe, expect, test, vi } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { YieldCounter } from "../../../src/base/work.ts";
import { checkEvents } from "../../../src/diagnose/check/check_events.ts";
import {
  EventComparator,
  type EventComparison,
} from "../../../src/diagnose/events/event_comparator.ts";
import { streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { ruleOfEvent } from "../../../src/diagnose/rules/event_rule.ts";
import { LABS } from "../../../src/labs/index.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import type { Lab, Scenario } from "../../../src/labs/lab.ts";
import { Mutations } from "../../../src/labs/mutations/index.ts";
import { computeVersions } from "../../../src/labs/version.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import {
  eventsReport,
  eventsReportSchema,
  renderEventsReport,
} from "../../../src/report/runs/events_report.ts";
import { trackRuns } from "../../support/counted_runs.ts";
import { sampled, testRows } from "../../support/deep.ts";
import { ring } from "../../support/ring/index.ts";
import { published } from "../../support/scenarios.ts";

const A = published(zab, "A");
const whole = ({ steps }: Scenario) => ({ from: 0, until: steps });
const linesOf = (scenario: Scenario): string[] =>
  [...streamEventLog(scenario, whole(scenario))].join("").split("\n").slice(0, -1);
const RIGHT = linesOf(A);
const firstOf = (lab: Lab): Scenario =>
  lab.scenario(new Map(Object.entries(lab.suites[0].scenarios[0]?.parameters ?? {})));

async function compare(
  text: string | Uint8Array,
  { scenario = A, range = whole(scenario), chunkBytes = 4096, maxLines = 1_000_000 } = {},
): Promise<EventComparison> {
  const comparator = new EventComparator(scenario, range, { maxLines });
  const bytes = typeof text === "string" ? new TextEncoder().encode(text) : text;
  try {
    for (let i = 0; i < bytes.length; i += chunkBytes)
      await comparator.push(bytes.subarray(i, i + chunkBytes));
    return await comparator.finish();
  } finally {
    comparator.end();
  }
}
const text = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join("");
const spliced = (at: number, count: number, ...others: string[]): string[] =>
  RIGHT.toSpliced(at, count, ...others);

const SENT = RIGHT.findIndex((line) => line.includes('"kind":"sent","tick":3'));
const last = JSON.parse(RIGHT.at(-1) as string);

describe("a correct event log", () => {
  test.each([...LABS, ring])("is a match in $id, in chunks of any size", async (lab) => {
    const scenario = firstOf(lab);
    const lines = linesOf(scenario);
    for (const chunkBytes of [7, 100_000]) {
      expect(await compare(text(lines), { scenario, chunkBytes })).toEqual({
        verdict: "match",
        lines: lines.length,
        agreeing_lines: lines.length,
        difference: null,
      });
    }
  });

  test("may lack the last LF, contain spaces, and have its fields in any order", async () => {
    const turned = RIGHT.map((line) => {
      const members = Object.entries(JSON.parse(line)).toReversed();
      return ` ${JSON.stringify(Object.fromEntries(members), null, 1).replaceAll("\n", "")} `;
    });
    expect(await compare(turned.join("\n"))).toMatchObject({ verdict: "match" });
  });

  test("may cover only part of the run", async () => {
    const range = { from: 100, until: 300 };
    const part = RIGHT.filter((line) => {
      const { tick } = JSON.parse(line);
      return tick >= 100 && tick < 300;
    });
    expect(part.length).toBeGreaterThan(10);
    expect(await compare(text(part), { range })).toMatchObject({ verdict: "match" });
    expect(await compare(text(RIGHT), { range })).toMatchObject({
      difference: { kind: "additional", tick: 0 },
    });
    expect(await compare("", { range: { from: 20, until: 20 } })).toMatchObject({
      verdict: "match",
    });
  });
});

describe("the first wrong event", () => {
  test.each([
    ["different", "every payload is the last one", (line) => line.replace(/zab-\d/, "zab-7")],
    ["different", "payloads count from 1", (line) => line.replace(/(?<=zab-)\d/, (n) => +n + 1)],
    ["missing", "the first proposal is lost", (line) => (line.includes("zab-0") ? [] : line)],
  ])("equals a later one, and is %s if %s", async (kind, _, change) => {
    const scenario = published(zab, "B06");
    const { difference } = await compare(text(linesOf(scenario).flatMap(change)), { scenario });
    expect(difference).toMatchObject({ kind, expected: { kind: "injected" } });
  });

  test("may be missing, and the lines after it are correct again", async () => {
    const { verdict, agreeing_lines, difference } = await compare(text(spliced(SENT, 1)));
    expect([verdict, agreeing_lines]).toEqual(["mismatch", SENT]);
    expect(difference).toMatchObject({
      kind: "missing",
      line: SENT + 1,
      tick: 3,
      expected: JSON.parse(RIGHT[SENT] as string),
      actual: JSON.parse(RIGHT[SENT + 1] as string),
      members: [],
      agreeing: RIGHT.slice(SENT - 5, SENT).map((line) => JSON.parse(line)),
      differing_lines: 0,
      missing_events: 1,
    });
    expect(JSON.parse(RIGHT[(difference?.agrees_again?.line ?? 0) - 0] as string).tick).toBe(4);
  });

  test("may be additional", async () => {
    const extra = JSON.stringify({ ...JSON.parse(RIGHT[SENT] as string), to: 1, from: 2 });
    const { difference } = await compare(text(spliced(SENT, 0, extra)));
    expect(difference).toMatchObject({
      kind: "additional",
      line: SENT + 1,
      actual: JSON.parse(extra),
      differing_lines: 1,
      missing_events: 0,
    });
  });

  test("may have wrong fields, which are listed", async () => {
    const right = JSON.parse(RIGHT[SENT] as string);
    const other = { ...right, seq: right.seq + 7, contents: { leader: 1 } };
    const { difference } = await compare(text(spliced(SENT, 1, JSON.stringify(other))));
    expect(difference).toMatchObject({
      kind: "different",
      members: [
        { member: "seq", expected: right.seq, actual: right.seq + 7 },
        { member: "contents.leader", expected: right.contents.leader, actual: 1 },
      ],
      cause: { by: "message", event: JSON.parse(RIGHT[SENT - 1] as string) },
      differing_lines: 1,
      missing_events: 1,
    });
  });

  test("may be in the wrong order; then no single line is wrong", async () => {
    const [first, second] = [RIGHT[0], RIGHT[1]] as [string, string];
    const { difference } = await compare(text(spliced(0, 2, second, first)));
    expect(difference).toMatchObject({
      kind: "reordered",
      line: 1,
      agreeing: [],
      cause: { by: "tick", section: 'zab.md, "on_tick"' },
      differing_lines: 0,
      missing_events: 0,
      agrees_again: { tick: 1 },
    });
  });

  test("may be missing because the event log ends too early, which isn't an error", async () => {
    const half = Math.floor(RIGHT.length / 2);
    expect(await compare(text(RIGHT.slice(0, half)))).toMatchObject({
      verdict: "truncated",
      lines: half,
      difference: {
        kind: "missing",
        line: null,
        expected: JSON.parse(RIGHT[half] as string),
        actual: null,
        missing_events: RIGHT.length - half,
        agrees_again: null,
      },
    });
    expect(await compare("")).toMatchObject({ verdict: "truncated", lines: 0 });
  });

  test("may come after the end of the run", async () => {
    for (const extra of [{ ...last, tick: A.steps }, last]) {
      expect(await compare(text([...RIGHT, JSON.stringify(extra)]))).toMatchObject({
        verdict: "trailing-lines",
        agreeing_lines: RIGHT.length,
        difference: { kind: "additional", expected: null, differing_lines: 1, missing_events: 0 },
      });
    }
  });

  test("is missing if the program skips a tick", async () => {
    const from = RIGHT.findIndex((line) => JSON.parse(line).tick === 4);
    const until = RIGHT.findIndex((line) => JSON.parse(line).tick > 4);
    expect((await compare(text(spliced(from, until - from)))).difference).toMatchObject({
      kind: "missing",
      tick: 4,
      missing_events: until - from,
      agrees_again: { line: from + 1 },
    });
  });

  test("in kv cites the specification section for the wrong field", async () => {
    const scenario = published(kv, "A");
    const lines = linesOf(scenario);
    const wrong = lines.with(
      3,
      (lines[3] as string).replace('"committed":true', '"committed":false'),
    );
    expect((await compare(text(wrong), { scenario })).difference).toMatchObject({
      members: [{ member: "committed", expected: true, actual: false }],
      cause: { by: "command", section: 'kv.md, "Operations"' },
      agrees_again: { line: 5, tick: 4 },
    });
  });
});

sampled("the counts agree with a naive comparison, tick by tick", 40, async (samples) => {
  const byTick = (lines: readonly string[]) => Map.groupBy(lines, (line) => JSON.parse(line).tick);
  const right = byTick(RIGHT);
  await fc.assert(
    fc.property(
      fc.array(fc.tuple(fc.nat(RIGHT.length - 1), fc.constantFrom("leave", "twice", "other")), {
        minLength: 1,
        maxLength: 5,
      }),
      async (damages) => {
        const lines = RIGHT.flatMap((line, i) => {
          const damage = damages.find(([at]) => at === i)?.[1];
          if (damage === "leave") return [];
          if (damage === "twice") return [line, line];
          if (damage === undefined) return [line];
          return [line.replace(/"(to|node)":\d+/, '"$1":9')];
        });
        const { difference } = await compare(text(lines));
        let [differing, missing] = [0, 0];
        for (const [tick, own] of right) {
          const left = [...own];
          for (const line of byTick(lines).get(tick) ?? []) {
            const at = left.indexOf(line);
            if (at < 0) differing++;
            else left.splice(at, 1);
          }
          missing += left.length;
        }
        expect(difference).toMatchObject({ differing_lines: differing, missing_events: missing });
        const again = difference?.agrees_again?.line ?? lines.length + 1;
        const rest = lines.slice(again - 1);
        expect(RIGHT.slice(RIGHT.length - rest.length)).toEqual(rest);
      },
    ),
    samples,
  );
});

test("a byte-order mark, comments, empty lines and CR LF change nothing", async () => {
  const saved = `\ufeff# für mich\r\n\r\n${text(RIGHT).replaceAll("\n", "\r\n")}\r\n`;
  expect(await compare(saved)).toEqual(await compare(text(RIGHT)));
});

describe("rejects an invalid line, with its number:", () => {
  const first = RIGHT[0] as string;
  test.each([
    ["text that isn't JSON", "nonsense", 'is "nonsense"; expected an event as one JSON object'],
    ["an array", "[]", 'is "[]"; expected an event'],
    ["a number", "3", 'is "3"; expected'],
    ["deep JSON", "[".repeat(4000), "expected an event as one JSON object"],
    [
      "deeply nested fields",
      first.replace(/"contents":.*/, `"contents":${'{"a":'.repeat(500)}1${"}".repeat(501)}`),
      "has no contents.epoch",
    ],
    ["no kind", "{}", "has kind (none); expected one of sent, delivered, lost, timer, injected"],
    ["an unknown kind", '{"kind":"toString"}', 'has kind "toString"; expected one of sent'],
    [
      "an unknown type",
      first.replace("LookForLeader", "constructor"),
      'has type "constructor"; expected one of LookForLeader, Vote',
    ],
    [
      "a string instead of a number",
      first.replace('"tick":0', '"tick":"0"'),
      'has tick "0"; expected an integer from 0 to 4294967295',
    ],
    ["a fraction", first.replace('"seq":0', '"seq":0.5'), "has seq 0.5; expected an integer"],
    [
      "a negative number",
      first.replace('"from":0', '"from":-1'),
      "has from -1; expected an integer",
    ],
    [
      "a large number",
      first.replace('"seq":0', '"seq":4294967296'),
      "has seq 4294967296; expected",
    ],
    [
      "a huge number in contents",
      first.replace('"epoch":0', '"epoch":1e300'),
      "has contents.epoch 1e+300; expected an integer",
    ],
    [
      "a missing field",
      first.replace('"seq":0,', ""),
      "has no seq; expected an integer from 0 to 4294967295",
    ],
    [
      "an unknown field",
      first.replace('"seq":0', '"seq":0,"x":1'),
      'has an unknown field "x"; expected only kind, tick, seq, from, to, type, contents',
    ],
    [
      "an unknown nested field",
      first.replace('"counter":0', '"counter":0,"__proto__":1'),
      'has an unknown field "contents.zxid.__proto__"; expected only epoch, counter',
    ],
    [
      "contents that aren't an object",
      first.replace(/"contents":.*/, '"contents":[1]}'),
      "has contents [1]; expected an object with epoch, zxid, candidate",
    ],
    ["a huge line", " ".repeat(5000) + first, "has more than 4096 bytes"],
    ["a byte that is not ASCII", `${first}\u00e4`, "has a non-ASCII byte"],
    ["NUL", `${first}\0`, "expected an event as one JSON object"],
    ["two events", `${first}${first}`, "expected an event as one JSON object"],
  ])("%s", async (_, line, words) => {
    const before = RIGHT.slice(0, 6);
    for (const lines of [
      [...before, line],
      [RIGHT[1] as string, ...before.slice(1), line],
    ]) {
      const refused = await compare(text(lines)).catch((error: Error) => error);
      expect(refused).toBeInstanceOf(Error);
      expect((refused as Error).message).toContain(words);
      expect((refused as Error).message).toMatch(/^line 7 /);
    }
  });

  test("invalid UTF-8, and an endless line", async () => {
    await expect(compare(Uint8Array.of(0x7b, 0xff, 0x0a))).rejects.toThrow(
      "line 1 has a non-ASCII byte",
    );
    await expect(compare(new Uint8Array(10_000_000).fill(0x20))).rejects.toThrow("line 1 has more");
  });

  test("too many lines", async () => {
    await expect(compare(text(RIGHT), { maxLines: 10 })).rejects.toThrow(
      "the body has more than 10 lines; use from and until to send fewer steps",
    );
  });
});

test("counts wrong lines up to the line limit, and rejects any more", {
  tags: "deep",
}, async () => {
  const comparator = new EventComparator(A, whole(A));
  const bytes = new TextEncoder().encode(`${RIGHT[3]}\n`.repeat(10_000));
  for (let i = 0; i < LIMITS.verified_events; i += 10_000) await comparator.push(bytes);
  const { lines, difference } = await comparator.finish();
  comparator.end();
  // One line is an expected event, but in the wrong place.
  expect(difference).toMatchObject({
    differing_lines: lines - 1,
    missing_events: RIGHT.length - 1,
  });
  await expect(comparator.push(bytes)).rejects.toThrow(`more than ${LIMITS.verified_events} lines`);
});

test("a step with too many events is an error, both when printing and when comparing", async () => {
  const allowed = { max: 1000, maxInStep: 13 };
  const listed = () => [...streamEventLog(A, whole(A), { ...allowed, maxInStep: 12 })].join("");
  expect([...streamEventLog(A, whole(A), allowed)].join("")).toBe(text(RIGHT));
  expect(listed).toThrow("more than 12 events in one step (limit reached at step");
  const comparator = new EventComparator(A, whole(A), { maxInStep: 12 });
  await expect(comparator.push(new TextEncoder().encode(text(RIGHT)))).rejects.toThrow(
    "more than 12 events in one step",
  );
  comparator.end();
});

test("a comparison always releases its runs", async () => {
  const { scenario, held } = trackRuns(A);
  const bytes = new TextEncoder().encode(text(RIGHT));
  const checked = await checkEvents(scenario, whole(A), (push) => push(bytes));
  expect([checked.comparison.verdict, checked.state, held()]).toEqual(["match", null, 0]);
  const { state } = await checkEvents(scenario, whole(A), (push) =>
    push(bytes.subarray(0, bytes.lastIndexOf(10, 5000))),
  );
  expect([state === null, held()]).toEqual([false, 0]);
  const bad = new TextEncoder().encode("{}\n");
  await expect(checkEvents(scenario, whole(A), (push) => push(bad))).rejects.toThrow("line 1");
  expect(held()).toBe(0);
  const gone = checkEvents(scenario, whole(A), async () => {
    throw new Error("the client has gone");
  });
  await expect(gone).rejects.toThrow("gone");
  expect(held()).toBe(0);
  const busy = {
    counter: new YieldCounter(),
    pause: async () => {
      throw new Error("its time is over");
    },
  };
  const large = published(zab, "B");
  const other = trackRuns({ ...large });
  await checkEvents(other.scenario, whole(large), async () => {}, { runContext: busy }).catch(
    () => {},
  );
  expect(other.held()).toBe(0);
});

test("a diagnosis never simulates the whole run without pausing", async () => {
  const inOneChunk = vi.spyOn(Mutations.prototype, "reach");
  const scenario = zab.scenario(
    new Map(new URLSearchParams("seed=5&nodes=3&rounds=300&proposals=2")),
  );
  const wrong = new TextEncoder().encode(`${linesOf(scenario)[3]}\n`);
  const runContext = { counter: new YieldCounter(), pause: async () => {} };
  const options = { diagnoses: true, runContext };
  const { diagnosis } = await checkEvents(
    scenario,
    whole(scenario),
    (push) => push(wrong),
    options,
  );
  expect(diagnosis?.tried.changes).toBeGreaterThan(100);
  expect(inOneChunk).not.toHaveBeenCalled();
  inOneChunk.mockRestore();
});

describe("the report", () => {
  async function reportOn(scenario: Scenario, lines: readonly string[]) {
    const bytes = new TextEncoder().encode(text(lines));
    const findings = await checkEvents(scenario, whole(scenario), (push) => push(bytes));
    return eventsReport(findings, await computeVersions(scenario.lab), "http://x");
  }

  testRows(1, [...LABS, ring])(
    "fits its schema and renders as text for every kind of difference in $id",
    async (lab) => {
      const scenario = firstOf(lab);
      const lines = linesOf(scenario);
      const middle = Math.floor(lines.length / 2);
      const wrong = JSON.parse(lines[middle] as string);
      for (const submitted of [
        lines,
        lines.slice(0, middle),
        lines.toSpliced(middle, 1),
        lines.toSpliced(middle, 0, lines[middle] as string),
        lines.with(middle, JSON.stringify({ ...wrong, tick: wrong.tick + 1 })),
        [...lines, lines[0] as string],
      ]) {
        const report = await reportOn(scenario, submitted);
        expect(eventsReportSchema.parse(report)).toEqual(report);
        const words = renderEventsReport(scenario, report, true);
        expect(words).toContain(report.verdict.toUpperCase());
        expect(words).not.toMatch(/undefined|\[object|NaN/);
        const { first_difference: first } = report;
        expect(report.verdict === "match").toBe(first === null);
        if (first !== null) expect(first.state).toHaveLength(scenario.start().scope().length);
      }
    },
  );

  test.each(LABS.filter((lab) => lab !== kv))(
    "cites the rule that discards messages if $id delivers a lost one",
    async (lab) => {
      const given = { seed: "1", nodes: "3", rounds: "400", proposals: "1", partition: "0,1,1,0" };
      const scenario = lab.scenario(new Map(Object.entries(given)));
      const lines = linesOf(scenario).map((line) => line.replace('"lost"', '"delivered"'));
      const words = renderEventsReport(scenario, await reportOn(scenario, lines), true);
      expect(words).toContain(`rule      ${lab.id}.md, "Cluster loop"`);
      const { difference } = await compare(text(lines), { scenario });
      const quoted =
        difference &&
        ruleOfEvent(lab, { ...difference, timer: null, foundation: null }).paths[0]?.steps;
      expect(quoted).toEqual([`${lab.id}#Cluster-loop.Deliver`]);
    },
  );

  test("says what is wrong, which rule applies and how to reproduce it", async () => {
    const options = { bugs: [{ bug: "epoch-plus-two", variant: 0 }] };
    const lines = [...streamEventLog(A, whole(A), { options })].join("").trimEnd().split("\n");
    const report = await reportOn(A, lines);
    const words = renderEventsReport(A, report, true);
    expect(words).toContain("MISMATCH  zab scenario A: line 34, tick 4: wrong event\n");
    expect(words).toContain("wrong     contents.epoch is 2, expected 1");
    expect(words).toContain("during    node 2 gets Vote from node 0");
    expect(words).toContain('rule      zab.md, "Vote{l}"');
    expect(words).toContain(
      "state     node 2 before tick 4 of a correct run: role Looking, current_epoch 0",
    );
    expect(words).toContain("'http://x/v1/labs/zab/events/verify?scenario=A&format=text'");
  });
});
