import { expect, test } from "vitest";
import { kv } from "../../../src/labs/kv/index.ts";
import { defaultSubject } from "../../../src/report/links/page_url.ts";
import { labSummary } from "../../../src/web/engine/summaries.ts";
import { draftOfSelection, parseDraft } from "../../../src/web/model/run_draft.ts";

const lab = await labSummary(kv);

const [A, B] = [defaultSubject("kv", "A"), defaultSubject("kv", "B")];
const withParameters = (parameters: Record<string, string>) => ({
  ...defaultSubject("kv"),
  parameters,
});
const OWN = { seed: "9", ops: "700", keys: "50", workload: "default" };
const OWN_FLAGS = "--seed 9 --ops 700 --keys 50 --scenario default";

const typed = (flags: string) => ({ ...draftOfSelection("kv", B), flags });
const fields = (values: Record<string, string>) => draftOfSelection("kv", withParameters(values));

test.each([
  ["a selected scenario", draftOfSelection("kv", A), A],
  ["the selection, if the flags are blank", typed(" \n"), B],
  ["typed flags", typed(OWN_FLAGS), withParameters(OWN)],
  ["a typed scenario", typed("--scenario A"), A],
  ["a scenario's command", typed(lab.scenarios[0].command), A],
  ["a typed step", typed("--scenario A --dump-after 7"), { ...A, after: "7" }],
  ["the fields", fields(OWN), withParameters(OWN)],
  [
    "the fields, without their spaces",
    fields({ ...OWN, seed: " 9 ", cut: " " }),
    withParameters(OWN),
  ],
  [
    "a step, without its spaces",
    draftOfSelection("kv", { ...A, after: " 7" }),
    { ...A, after: "7" },
  ],
])("a draft's run is %s", (_, draft, subject) => {
  expect(parseDraft(draft, lab)).toEqual({ subject });
});

test.each(["hello", "--sede 9", "--seed", "--scenario Z"])(
  "%s is an error, and doesn't fall back on the selection",
  (flags) => {
    expect(parseDraft(typed(flags), lab)).toEqual({
      error: { items: [{ detail: expect.any(String) }] },
    });
  },
);

test.each([
  [draftOfSelection("kv", null), "Choose a scenario, or enter your flags."],
  [typed("--seed 9 --ops 700"), "--keys and --scenario are missing."],
  [typed("kvctl --dump"), "--seed, --ops, --keys and --scenario are missing."],
  [fields({ seed: "9", ops: "700" }), "keys and workload are missing."],
  [fields({ ...OWN, seed: " " }), "seed is missing."],
])("an incomplete draft says what it lacks: %#", (draft, missing) => {
  expect(parseDraft(draft, lab)).toEqual({ missing: expect.stringContaining(missing) });
});
