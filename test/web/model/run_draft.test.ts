import { describe, expect, test } from "vitest";
import { kv } from "../../../src/labs/kv/index.ts";
import { raft } from "../../../src/labs/raft/index.ts";
import { labPreviews } from "../../../src/report/links/lab_previews.ts";
import { defaultSubject } from "../../../src/report/links/page_url.ts";
import { labSummary } from "../../../src/web/engine/summaries.ts";
import {
  commandOfSelection,
  decideRun,
  draftOfSelection,
  initialDraft,
  labOfDraft,
  type Question,
  type RunDraft,
} from "../../../src/web/model/run_draft.ts";

const labs = labPreviews([kv, raft]);
const lab = await labSummary(kv);

const scenario = (id: string) => ({ ...defaultSubject("kv"), scenario: id });
const withParameters = (parameters: Record<string, string>) => ({
  ...defaultSubject("kv"),
  parameters,
});
const [A, B] = [scenario("A"), scenario("B")];
const OWN = { seed: "9", ops: "700", keys: "50", workload: "default" };
const OWN_FLAGS = "--seed 9 --ops 700 --keys 50 --scenario default";

const recognised = {
  subject: B,
  is_certain: true,
  is_right: false,
  is_guess: true,
  parseError: null,
  possible: [],
  shown: [{ name: "ops", value: 2000, is_lower_bound: false, is_counted: false }],
};
const guess = { id: "B", others: [] };
const GUESSED: Question = { recognised, guess };
const UNKNOWN: Question = { recognised: "unknown", guess: null };
const HEALED: Question = {
  recognised: { ...recognised, healed: { procedure: "heal()", parameters: { stop: "heal" } } },
  guess,
};

const decide = (draft: RunDraft, question: Question | null = GUESSED) =>
  decideRun(draft, { labs, lab, question, sha256: null });
const typed = (flags: string): RunDraft => ({ ...initialDraft(B, GUESSED), flags });

describe("the primary button names what it checks", () => {
  test.each([
    ["the guess", initialDraft(B, GUESSED), B, "Check as scenario B"],
    ["a selected scenario", draftOfSelection("kv", A), A, "Check as scenario A"],
    ["the guess, if the flags are blank", typed(" \n"), B, "Check as scenario B"],
    ["typed flags", typed(OWN_FLAGS), withParameters(OWN), "Check with these flags"],
    ["a typed scenario", typed("--scenario A"), A, "Check as scenario A"],
    ["a scenario's command", typed(lab.scenarios[0].command), A, "Check as scenario A"],
    [
      "a typed step",
      typed("--scenario A --dump-after 7"),
      { ...A, after: "7" },
      "Check as scenario A, after operation 7",
    ],
    [
      "the fields",
      draftOfSelection("kv", withParameters(OWN)),
      withParameters(OWN),
      "Check with these flags",
    ],
  ])("%s", (_, draft, subject, label) => {
    expect(decide(draft)).toEqual({ kind: "run", subject, label });
  });
});

describe("bad input never falls back to the guess", () => {
  test.each([
    ["hello", "unparsable"],
    ["--sede 9", "unparsable"],
    ["--seed", "unparsable"],
    ["--scenario Z", "unparsable"],
    ["--stop heal", "incomplete"],
    ["kvctl --dump", "incomplete"],
  ])("%s is %s", (flags, kind) => {
    expect(decide(typed(flags))).toEqual({ kind, errors: [{ detail: expect.any(String) }] });
  });

  test("the error lists the missing flags", () => {
    expect(decide(typed("--seed 9 --ops 700")).errors).toEqual([
      { detail: "--keys and --scenario are missing." },
    ]);
  });

  test("fields have errors only once the user has changed one", () => {
    const decideFields = (values) => decide(draftOfSelection("kv", withParameters(values)));
    expect(decideFields({ ops: "2000" })).toEqual({ kind: "empty" });
    expect(decideFields({ ops: "2000", seed: "9" })).toMatchObject({
      kind: "incomplete",
      errors: [{ parameter: "keys" }, { parameter: "workload" }],
    });
  });
});

test("a typed command replaces the selected lab", () => {
  expect(labOfDraft(typed("./raftctl --seed 1"), labs)).toBe("raft");
  expect(labOfDraft(typed("--seed 1"), labs)).toBe("kv");
});

test("a question without a guess preselects nothing, but changing a run starts from that run", () => {
  expect(decide(initialDraft(A, UNKNOWN), UNKNOWN)).toEqual({ kind: "empty" });
  expect(decide(initialDraft(A, null), null)).toMatchObject({ subject: A });
});

test("a healed state is checked when heal() returns, unless the user chooses otherwise", () => {
  const draft = initialDraft(B, HEALED);
  const { parameters, command } = lab.scenarios[1];
  expect(decide(draft, HEALED)).toEqual({
    kind: "run",
    subject: withParameters({ ...parameters, stop: "heal" }),
    label: "Check as scenario B when heal() returns",
    finalState: B,
  });
  expect(commandOfSelection(draft, lab, HEALED)).toBe(`${command} --stop heal`);
  expect(decide(draftOfSelection("kv", A), HEALED).subject).toEqual(A);
  expect(decide(typed("--scenario B"), HEALED).subject).toEqual(B);
});
