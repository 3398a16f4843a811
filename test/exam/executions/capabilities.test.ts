import { expect, test } from "vitest";
import {
  assumedCapabilities,
  commonCapabilities,
  initialCapabilities,
  lacks,
  updateCapabilities,
} from "../../../src/exam/executions/capabilities.ts";
import { CRASHED, DECLINED, RIGHT, SKIPPED, WRONG } from "./outputs.ts";

const withOutage = (hash, refusesFlags?: boolean) => ({
  hash,
  dump: DECLINED,
  flags: ["outage"],
  refusesFlags,
});
const HASH_ONLY = { hash: "offered", dump: "missing" };

test.each([
  ["a declined dump", { hash: RIGHT, dump: DECLINED }, HASH_ONLY],
  ["a declined hash", { hash: DECLINED, dump: WRONG }, { hash: "missing", dump: "offered" }],
  [
    "a crash with --digests",
    { dump: RIGHT, digests: CRASHED },
    { dump: "offered", digests: "offered" },
  ],
  ["skipped digests", { dump: RIGHT, digests: SKIPPED }, { dump: "offered" }],
  ["no state", { hash: DECLINED, dump: DECLINED }, {}],
  ["a flag that works", withOutage(RIGHT, false), { ...HASH_ONLY, outage: "offered" }],
  ["a flag that crashes", withOutage(CRASHED, false), { outage: "offered" }],
  ["a flag without effect", withOutage(RIGHT, true), { outage: "ignored" }],
  ["a refused flag", withOutage(DECLINED, true), { outage: "missing" }],
  ["a program that always fails", withOutage(CRASHED), {}],
])("a case shows what the program supports: %s", (_, outputs, capabilities) => {
  expect(updateCapabilities({}, outputs)).toEqual(capabilities);
});

const SHOWING = {
  missing: withOutage(DECLINED, true),
  ignored: withOutage(RIGHT, true),
  offered: withOutage(RIGHT, false),
};

test.each([
  ["missing", "missing", "missing", true],
  ["missing", "ignored", "ignored", true],
  ["missing", "offered", "offered", false],
  ["ignored", "offered", "offered", false],
])("a flag that is %s in one case and %s in another is %s", (a, b, support, isLacking) => {
  const cases = [SHOWING[a], SHOWING[b]];
  for (const order of [cases, cases.toReversed()]) {
    const capabilities = order.reduce(updateCapabilities, {});
    expect([capabilities.outage, lacks(capabilities, "outage")]).toEqual([support, isLacking]);
  }
});

test.each([
  ["offered", "offered", "offered"],
  ["offered", "ignored", "ignored"],
  ["offered", "missing", "missing"],
  ["ignored", "missing", "missing"],
  ["offered", undefined, undefined],
  ["missing", undefined, "missing"],
])("a flag that is %s for one program and %s for another is %s for both", (a, b, outage) => {
  const all = [{ outage: a }, b ? { outage: b } : {}];
  for (const order of [all, all.toReversed()])
    expect(commonCapabilities(order)).toEqual({ outage });
});

test("before any run, only the user's settings say what is supported", () => {
  const settings = { required: ["outage"], without: ["dump"] };
  expect(initialCapabilities(settings)).toEqual({ dump: "missing" });
  expect(assumedCapabilities(settings)).toEqual({ hash: "offered", outage: "offered" });
  expect(lacks({}, "dump")).toBe(false);
});
