import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { scenarioById } from "../../src/labs/define.ts";
import { findLab, LABS } from "../../src/labs/index.ts";
import { pageUrl } from "../../src/report/links/page_link.ts";
import {
  EMPTY_STATE,
  fragmentOf,
  type PageState,
  parseFragment,
  scenarioToSubject,
  TABS,
} from "../../src/report/links/page_url.ts";

const OWN = [
  "lab",
  "scenario",
  "after",
  "sha256",
  "dump_bytes",
  "dump",
  "dump_b",
  "files",
  "finding",
  "at",
  "tick",
  "from",
  "until",
  "play",
  "bug",
  "open",
  "unplugged",
  "follow",
];
const HASH = "26ba25a087b4cfcd645902b35f4e5d985494efeef81690040acefc31837f0e98";

const text = fc.string({ unit: "binary", minLength: 1, maxLength: 20 });
const name = text.filter((key) => !OWN.includes(key) && key !== "__proto__");
const number = fc.option(fc.nat());
const after = fc.option(fc.nat().map(String));
const subject = fc.record({
  lab: text,
  scenario: fc.option(text),
  parameters: fc.dictionary(name, text, { noNullPrototype: true }),
  after,
});
const NO_PAGE = 'unknown page "nothing"; expected one of verify, explore, compare, suites, api';
const UNREADABLE = [
  'sha256 is "xyz"; expected 64 hex digits',
  'dump is "%"; expected bytes in base64url',
  'at is "-1"; expected a byte, such as 29',
  'tick is "1e9"; expected a whole number',
];
const submission = fc.oneof(
  fc.constant({ sha256: null, dump: null }),
  fc.constant({ sha256: HASH, dump: null }),
  fc.uint8Array({ maxLength: 200 }).map((dump) => ({ sha256: null, dump })),
);
const finding = fc.record({ offset: fc.nat(), field: text, expected: text, actual: text });
const state: fc.Arbitrary<PageState> = fc
  .record({
    tab: fc.constantFrom(...TABS),
    subject: fc.option(subject),
    guess: fc.constant(null),
    dump_b: fc.option(fc.uint8Array({ maxLength: 20 })),
    files: fc.option(fc.constantFrom("a", "q80-_w")),
    finding: fc.option(finding),
    at: fc.option(fc.tuple(fc.constantFrom("", "+"), fc.nat()).map((parts) => parts.join(""))),
    moment: fc.constantFrom(
      { tick: null, event: null },
      { tick: 0, event: null },
      { tick: 691, event: 1 },
    ),
    from: number,
    until: number,
    bug: fc.option(text),
    beside: fc.constantFrom(null, "A", `A,K03:${"0".repeat(64)}`),
    unplugged: fc.constantFrom(null, "300,1,300,2"),
    parseErrors: fc.constant([]),
  })
  .map(({ moment, ...rest }) => ({ ...rest, ...moment }))
  .chain((rest) => submission.map((submitted) => ({ ...rest, ...submitted })));

describe("the URL", () => {
  test("holds the whole state", async () => {
    await fc.assert(
      fc.property(state, (given) => {
        const fragment = fragmentOf(given);
        expect(fragment).toMatch(/^#[!-~]*$/);
        expect(parseFragment(fragment)).toEqual(given);
      }),
    );
  });

  test("of a released link may name parts that the web UI no longer has", () => {
    const run = "#explore?lab=raft&seed=1&tick=5";
    expect(parseFragment(`${run}&play=1&open=messages,dump&follow=3`)).toEqual(parseFragment(run));
  });

  test("can be any text", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "binary" }), (fragment) => {
        const state = { ...parseFragment(fragment), parseErrors: [] };
        expect(parseFragment(fragmentOf(state))).toEqual(state);
      }),
    );
  });

  test.each([
    ["", {}],
    ["#nothing", { parseErrors: [NO_PAGE] }],
    ["#suites", { tab: "suites" }],
    ["#verify?sha256=xyz&at=-1&tick=1e9&dump=%", { parseErrors: UNREADABLE }],
    [`#verify?sha256=${HASH.toUpperCase()}`, { sha256: HASH }],
  ])("%j is read, with an error for each invalid part", (fragment, expected) => {
    expect(parseFragment(fragment)).toEqual({ ...EMPTY_STATE, ...expected });
  });

  test("that is cut short anywhere in its dump says so, and gives no dump", () => {
    const whole = fragmentOf({ ...EMPTY_STATE, dump: new Uint8Array(20).fill(7) });
    for (let end = whole.indexOf("="); end < whole.length; end++) {
      const { dump, parseErrors } = parseFragment(whole.slice(0, end));
      expect([dump, ...parseErrors]).toEqual([null, expect.stringContaining("it was truncated")]);
    }
    expect(parseFragment(`${whole}AA`).parseErrors).toEqual([
      expect.stringContaining("it was altered"),
    ]);
  });

  test("marks a guess only with its scenario", () => {
    const fragment = "#verify?lab=raft&scenario=K02&guess=K02,T17";
    const guessed = parseFragment(fragment);
    expect(guessed.guess).toEqual({ id: "K02", others: ["T17"] });
    expect(fragmentOf(guessed)).toBe(fragment);
    expect(fragmentOf({ ...guessed, subject: published })).not.toContain("guess");
    expect(parseFragment("#verify?lab=raft&scenario=A&guess=K02").guess).toBeNull();
    expect(parseFragment("#verify?lab=raft&seed=1&guess=K02").subject.parameters).toEqual({
      seed: "1",
    });
  });

  test("uses no name that is also a parameter of a lab", () => {
    for (const { parameters } of LABS) {
      expect(Object.keys(parameters).filter((key) => OWN.includes(key))).toEqual([]);
    }
  });

  const published = { lab: "zab", scenario: "D", parameters: {}, after: null };

  test("of a report holds a small dump, or the hash of a large one", () => {
    const small = pageUrl("https://oracle.test", published, {
      sha256: HASH,
      dump: Uint8Array.of(1, 2, 255),
    });
    expect(small).toBe("https://oracle.test/#verify?lab=zab&scenario=D&dump_bytes=3&dump=AQL_");
    const large = pageUrl("https://oracle.test", published, {
      sha256: HASH,
      dump: new Uint8Array(5000),
    });
    expect(large).toBe(`https://oracle.test/#verify?lab=zab&scenario=D&sha256=${HASH}`);
  });

  test("of a report on a large dump holds the first difference", () => {
    const actual = `"${"x".repeat(100)}"`;
    const difference = { offset: 29, field: "nodes[0].counter", expected: '"a:b%"', actual };
    const given = { sha256: HASH, finding: difference, at: "29" };
    const large = pageUrl("", published, { ...given, dump: new Uint8Array(5000) });
    expect(large).toBe(
      `/#verify?lab=zab&scenario=D&sha256=${HASH}&finding=29:nodes%5B0%5D.counter:%22a%253Ab%2525%22:%22${"x".repeat(79)}%E2%80%A6&at=29`,
    );
    expect(parseFragment(large.slice(1)).finding).toEqual({
      ...difference,
      actual: `${actual.slice(0, 80)}…`,
    });
    const small = pageUrl("", published, { ...given, dump: Uint8Array.of(1) });
    expect(parseFragment(small.slice(1)).finding).toBeNull();
  });

  test.each([
    ["scenario=D", "#verify?lab=zab&scenario=D"],
    ["seed=1&nodes=1&rounds=200&proposals=5", "#verify?lab=zab&scenario=D"],
    ["seed=1&nodes=1&rounds=9&proposals=5", "#verify?lab=zab&seed=1&nodes=1&rounds=9&proposals=5"],
  ])("of the scenario %s names its id if it has one", (query, fragment) => {
    const given = new URLSearchParams(query);
    const id = given.get("scenario");
    const scenario =
      id === null ? findLab("zab").scenario(new Map(given)) : scenarioById(findLab("zab"), id);
    expect(fragmentOf({ ...EMPTY_STATE, subject: scenarioToSubject(scenario) })).toBe(fragment);
  });

  test("of a scenario without an id holds its parameters, with readable lists", () => {
    const parameters = { seed: "7", partition: "0,1,1,0" };
    const subjectGiven = { lab: "zab", scenario: null, parameters, after: "12" };
    expect(pageUrl("", subjectGiven, { sha256: HASH, dump: null })).toBe(
      `/#verify?lab=zab&seed=7&partition=0,1,1,0&after=12&sha256=${HASH}`,
    );
  });
});
