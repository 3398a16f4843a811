import { describe, expect, test } from "vitest";
import { LIMITS } from "../../src/base/limits.ts";
import { sha256Hex } from "../../src/base/sha256.ts";
import { listedScenarios, scenarioOfFlags } from "../../src/labs/define.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import type { Run, RunOptions, Scenario } from "../../src/labs/lab.ts";
import { type Mutations, mutationsOf } from "../../src/labs/mutations/index.ts";
import { kindOf, type LocalEvent } from "../../src/labs/parts/events.ts";
import { parameterChangesOf } from "../../src/labs/parts/parameter_changes.ts";
import { recipientsIn } from "../../src/labs/parts/recipients.ts";
import { paxos } from "../../src/labs/paxos/index.ts";
import { raft } from "../../src/labs/raft/index.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { FIXTURES } from "../support/files.ts";

const BASE = "--seed 42 --nodes 3 --rounds 900 --proposals 2";

function dumpAfter(run: Run, steps = run.steps): Uint8Array {
  while (run.step_index < steps) run.step();
  return run.dump();
}

function injectedIn(scenario: Scenario, options: RunOptions = {}): LocalEvent[] {
  const events: LocalEvent[] = [];
  const run = scenario.start(options);
  run.observe((event) => {
    if (event.kind === "injected") events.push(event as LocalEvent);
  });
  dumpAfter(run);
  return events;
}

describe.each([zab, raft, paxos])("a request in $id", (lab) => {
  const of = (flags: string) => scenarioOfFlags(lab, flags);
  const ticksIn = (flags: string, options?: RunOptions) =>
    injectedIn(of(flags), options).map(({ tick }) => tick);

  test("gives the same dumps as independent programs, and breaks no invariant", async () => {
    const lines = (FIXTURES[`fixtures/${lab.id}/requests.tsv`] as string).trimEnd().split("\n");
    expect(lines.length).toBeGreaterThan(5);
    for (const line of lines) {
      const flags = line.split("\t")[0] as string;
      const run = of(flags).start();
      const broken = [];
      while (run.step_index < run.steps) {
        run.step();
        broken.push(...run.violations());
      }
      expect(broken).toEqual([]);
      expect([flags, run.dump().length, await sha256Hex(run.dump())].join("\t")).toBe(line);
    }
  });

  test("is numbered in the order in which it falls due, and changes nothing before", () => {
    const scenario = of(`${BASE} --request 900,700,450,450`);
    const reported = injectedIn(scenario).map(
      (event) => `${event.tick} ${kindOf(lab.events, event).mark(event).label.slice(4)}`,
    );
    expect(reported).toEqual(["300 0", "450 1", "450 2", "600 3", "700 4"]);
    expect(dumpAfter(scenario.start(), 450)).toEqual(dumpAfter(of(BASE).start(), 450));
  });

  test("is proposed by programs with misreadings, known bugs and mutations too", async () => {
    const flags = `${BASE} --request 450,450`;
    expect(ticksIn(flags, { misreading: "one-command-a-tick" })).toEqual([300, 450, 451, 600]);
    expect(ticksIn(flags, { misreading: "schedule-in-32-bits" })).toEqual([300, 450, 450, 600]);
    const bugs = [{ bug: "drop-when-leaderless", variant: 0 }];
    expect(ticksIn(`${BASE} --request 5,450`)).toHaveLength(4);
    expect(ticksIn(`${BASE} --request 5,450`, { bugs })).toEqual([300, 450, 600]);
    const mutations = (await mutationsOf(lab)) as Mutations;
    expect(dumpAfter(mutations.startAll(of(flags), []))).toEqual(dumpAfter(of(flags).start()));
    // With this mutation, scheduled proposals never fall due, so only the requests remain.
    const numbers = Array.from({ length: mutations.count }, (_, i) => i + 1);
    const idle = numbers.find((number) => /ProposalSchedule\.advance/.test(mutations.idOf(number)));
    const alone = of(flags.replace("--proposals 2", "--proposals 0"));
    expect(dumpAfter(mutations.startAll(of(flags), [idle as number]))).toEqual(
      dumpAfter(alone.start()),
    );
  });

  test("goes to the recipient that the run reports, or waits if there is none", () => {
    const others = (id: number) => [0, 1, 2].filter((other) => other !== id);
    const [{ node: first }] = injectedIn(of(BASE)) as [LocalEvent];
    const outage = others(first).map((id) => `350,900,${first},${id},350,900,${id},${first}`);
    const flags = `${BASE.replace("--proposals 2", "--proposals 0")} --outage ${outage}`;
    const { steps, values } = recipientsIn(of(flags));
    expect(new Set(values).size).toBeGreaterThan(2);
    for (const [i, step] of steps.entries()) {
      for (const tick of [step + 1, steps[i + 1] ?? 899]) {
        const [event] = injectedIn(of(`${flags} --request ${tick}`));
        expect(event?.tick === tick ? event.node : -1).toBe(values[i]);
      }
    }
  });

  test("costs as much as a proposal, and has a limit", () => {
    const three = of(BASE.replace("--proposals 2", "--proposals 3"));
    expect(of(`${BASE} --request 7`).weight).toBe(three.weight);
    const many = Array(LIMITS.request_ticks + 1).fill(7);
    expect(() => of(`${BASE} --request ${many}`)).toThrow(`at most ${LIMITS.request_ticks}`);
  });

  test("is absent from listed and random scenarios, and from parameters unless specified", () => {
    expect(of(BASE).parameters).not.toHaveProperty("request");
    expect(of(`${BASE} --request 9,7`).parameters["request"]).toEqual([9, 7]);
    const draws = new Draws({ hi: 0, lo: 1 });
    const names = [
      ...listedScenarios(lab).flatMap(({ parameters }) => Object.keys(parameters)),
      ...Array.from({ length: 50 }, () => [...lab.random(draws).keys()]).flat(),
      ...parameterChangesOf(lab.parameters).map(({ parameter }) => parameter),
    ];
    expect(names).not.toContain("request");
  });
});
