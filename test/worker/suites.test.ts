import { describe, expect, test } from "vitest";
import { sha256Hex } from "../../src/base/sha256.ts";
import { catalogueOf } from "../../src/diagnose/transport/transports.ts";
import { instantiateScenario, scenarioOfFlags } from "../../src/labs/define.ts";
import { LABS } from "../../src/labs/index.ts";
import type { SuiteScenario } from "../../src/labs/parts/suite.ts";
import { dumpWith, ONLY_IN_AUTO, ONLY_IN_THOROUGH } from "../support/bugs.ts";
import { call, getJson, type ProblemBody, post } from "./client.ts";

interface Scored {
  readonly scenarios: readonly {
    id: string;
    verdict: string;
    actual: string | null;
    diagnosis: { findings: readonly { bug: string | null }[] } | null;
  }[];
  readonly conclusion: { diagnosis: { findings: readonly { bug: string | null }[] } | null } | null;
  readonly score: {
    readonly suite: { id: string; sha256: string };
    readonly scenarios: Record<string, number>;
    readonly bugs: readonly {
      kind: string;
      ruled_out_total: number;
      possible_total: number;
      possible: readonly string[];
    }[];
  };
}

const PUBLISHED = "/v1/labs/zab/suites/published";
const TEXT = { "Content-Type": "text/plain" };
const JSON_TYPE = { "Content-Type": "application/json" };
const ZERO = "0".repeat(64);

async function lines(path: string): Promise<string[][]> {
  const text = await (await call(`${path}?format=text`)).text();
  return text
    .trimEnd()
    .split("\n")
    .map((line) => line.split("\t"));
}

describe.each(LABS.flatMap(({ id, suites }) => suites.map((suite) => ({ lab: id, suite }))))(
  "the $suite.id suite of $lab",
  ({ lab, suite }) => {
    const path = `/v1/labs/${lab}/suites/${suite.id}`;

    test("is listed, with its hash", async () => {
      const { suites } = await getJson<{ suites: { id: string; href: string; sha256: string }[] }>(
        `/v1/labs/${lab}/suites`,
      );
      const listed = suites.find(({ id }) => id === suite.id);
      expect(listed).toMatchObject({ href: path, version: suite.version });
      expect(await getJson(path)).toMatchObject({ lab, id: suite.id, sha256: listed?.sha256 });
    });

    test("has one line per scenario as text: flags, size, hash and id", async () => {
      const labOf = LABS.find(({ id }) => id === lab) as (typeof LABS)[number];
      const rows = (await lines(path)).map(([flags, size, sha256, id]) => ({
        id,
        sha256,
        size_bytes: Number(size),
        listed: scenarioOfFlags(labOf, flags ?? "").listed?.id,
      }));
      expect(rows).toEqual(
        suite.scenarios.map(({ id, sha256, size_bytes }) => ({
          id,
          sha256,
          size_bytes,
          listed: id,
        })),
      );
    });

    test("has the hash of the digests in a fifth column on request", async () => {
      const text = await (await call(`${path}?format=text&digests=1`)).text();
      const last = text
        .trimEnd()
        .split("\n")
        .map((line) => line.split("\t").slice(3));
      expect(last).toEqual(suite.scenarios.map(({ id, digests_sha256 }) => [id, digests_sha256]));
    });

    test("has scenarios that can be used by their ids", async () => {
      for (const { id, sha256 } of suite.scenarios) {
        const answer = await getJson(`/v1/labs/${lab}/expected?scenario=${id}`);
        const isPublished = LABS.find((candidate) => candidate.id === lab)?.scenarios.some(
          (scenario) => scenario.id === id,
        );
        const provenance = isPublished ? "published" : "computed";
        expect(answer).toMatchObject({ scenario: id, sha256, provenance });
        const document = await getJson(`/v1/labs/${lab}/scenarios/${id}`);
        expect(document).toMatchObject({ id, sha256, provenance });
      }
    });

    test("passes with its own hashes, as lines and as JSON", async () => {
      const hashes = Object.fromEntries(suite.scenarios.map(({ id, sha256 }) => [id, sha256]));
      const text = Object.entries(hashes).map(([id, sha256]) => `${id} ${sha256.toUpperCase()}\n`);
      const [byLines, byJson] = await Promise.all([
        post(`${path}/score`, text.join(""), TEXT),
        post(`${path}/score`, JSON.stringify({ hashes }), JSON_TYPE),
      ]);
      expect([byLines.status, byJson.status]).toEqual([200, 200]);
      const scored = await byLines.json<Scored>();
      expect(await byJson.json()).toEqual(scored);
      expect(scored.scenarios.every(({ verdict }) => verdict === "passed")).toBe(true);
      if (suite.id === "catalogue") {
        expect(scored.score.bugs.map(({ possible }) => possible)).toEqual([
          [...(ONLY_IN_AUTO[lab] ?? []), ...(ONLY_IN_THOROUGH[lab] ?? [])],
          [],
        ]);
      }
    });
  },
);

describe("the score of a suite", () => {
  test.each([32, 37, 42, 43])(
    "scores the %i hashes of an earlier version, and counts the newer scenarios as missing",
    async (size) => {
      const { scenarios } = LABS[0].suites.find(({ id }) => id === "thorough");
      const saved = scenarios.slice(0, size).map(({ id, sha256 }) => `${id} ${sha256}\n`);
      const response = await post("/v1/labs/zab/suites/thorough/score", saved.join(""), TEXT);
      expect(response.status).toBe(422);
      const { score } = await response.json<Scored>();
      const total = scenarios.length;
      expect(score.scenarios).toEqual({ total, passed: size, failed: 0, missing: total - size });
    },
  );

  test("says what passed, failed or is missing, and which bugs that rules out", async () => {
    const [a] = LABS[0].scenarios;
    const response = await post(`${PUBLISHED}/score`, `A ${a?.sha256}\n\nB  ${ZERO}\n`, TEXT);
    const { scenarios, score } = await response.json<Scored>();
    expect(scenarios.map(({ verdict }) => verdict)).toEqual([
      "passed",
      "failed",
      ...Array(4).fill("missing"),
    ]);
    expect(score.scenarios).toEqual({ total: 6, passed: 1, failed: 1, missing: 4 });
    expect(score.bugs.map(({ kind }) => kind)).toEqual(["protocol", "encoding"]);
    expect(score.bugs[0]?.possible).toContain("vigna-constant");
  });

  test("counts an id without a hash as missing, since the program may have crashed", async () => {
    const [a] = LABS[0].scenarios;
    const response = await post(`${PUBLISHED}/score`, `A ${a?.sha256}\nB \nC\n`, TEXT);
    expect(response.status).toBe(422);
    const { scenarios, score } = await response.json<Scored>();
    expect(scenarios.slice(0, 3).map(({ verdict }) => verdict)).toEqual([
      "passed",
      "missing",
      "missing",
    ]);
    expect(score.scenarios).toEqual({ total: 6, passed: 1, failed: 0, missing: 5 });
  });

  test("accepts a hash as sha256sum prints it", { tags: "integration" }, async () => {
    const given = `A ${LABS[0].scenarios[0].sha256}  -\nB ${ZERO}  -\n`;
    const { scenarios } = await (await post(`${PUBLISHED}/score`, given, TEXT)).json<Scored>();
    expect(scenarios.slice(0, 2).map(({ verdict }) => verdict)).toEqual(["passed", "failed"]);
  });

  test("fails a correct dump with wrong digests, and ignores the hash of empty digests", {
    tags: "deep",
  }, async () => {
    const [a, b, c] = LABS[0].scenarios as readonly SuiteScenario[] as [
      SuiteScenario,
      SuiteScenario,
      SuiteScenario,
    ];
    const nothing = await sha256Hex(new Uint8Array());
    const given = `A ${a.sha256} ${ZERO}  -\nB ${b.sha256} ${b.digests_sha256}\nC ${c.sha256} ${nothing}\n`;
    const { scenarios } = await (await post(`${PUBLISHED}/score`, given, TEXT)).json<Scored>();
    expect(scenarios.slice(0, 3).map(({ verdict }) => verdict)).toEqual([
      "failed",
      "passed",
      "passed",
    ]);
    const asText = await (await post(`${PUBLISHED}/score?format=text`, given, TEXT)).text();
    expect(asText).toContain(
      "A  failed: the final dump is correct, but an earlier state is wrong\n",
    );
    const json = JSON.stringify({ hashes: { A: a.sha256 }, digests: { A: ZERO } });
    const byJson = await (await post(`${PUBLISHED}/score`, json, JSON_TYPE)).json<Scored>();
    expect(byJson.scenarios[0]).toMatchObject({ verdict: "failed", diagnosis: null });
  });

  test("accepts a file with CR LF and comments", async () => {
    const given = `# mine\r\n\r\nA ${LABS[0].scenarios[0]?.sha256}\r\n`;
    const { scenarios } = await (await post(`${PUBLISHED}/score`, given, TEXT)).json<Scored>();
    expect(scenarios[0]).toMatchObject({ id: "A", verdict: "passed" });
  });

  test("begins with the verdict as text, and is 422 unless every scenario passes", async () => {
    const response = await post(`${PUBLISHED}/score?format=text`, `A ${ZERO}`);
    expect(response.status).toBe(422);
    const text = await response.text();
    expect(text).toMatch(/^FAILED {2}zab\ncause +not found: .*\nA {2}failed\nB {2}missing\n/);
  });

  test("diagnoses wrong hashes, and names a bug that explains all of them", async () => {
    const [zab] = LABS;
    const bug = { bug: "propose-no-try-commit", variant: 0 };
    const given: string[] = [];
    for (const scenario of zab.suites[0].scenarios) {
      given.push(
        `${scenario.id} ${await sha256Hex(dumpWith(instantiateScenario(zab, scenario), bug))}\n`,
      );
    }
    const scored = await (await post(`${PUBLISHED}/score`, given.join(""), TEXT)).json<Scored>();
    const wrong = scored.scenarios.filter(({ verdict }) => verdict === "failed");
    expect(wrong.map(({ id }) => id)).toEqual(["D"]);
    expect(wrong[0]?.diagnosis?.findings.map((finding) => finding.bug)).toContain(bug.bug);
    expect(scored.scenarios[0]?.diagnosis).toBeNull();
    expect(scored.conclusion?.diagnosis?.findings.map((finding) => finding.bug)).toContain(bug.bug);
    const text = await (await post(`${PUBLISHED}/score?format=text`, given.join(""))).text();
    expect(text).toMatch(/^D {2}failed; cause: likely propose-no-try-commit/m);
    expect(text).toMatch(/^cause {5}likely: .*\(propose-no-try-commit\)$/m);
  });

  const hashes = (value: unknown): string => JSON.stringify({ hashes: value });
  test.each<
    [string, BodyInit, Record<string, string>, Partial<ProblemBody["errors"][number]>, string]
  >([
    ["an empty body", "\n \n", TEXT, { offset: 0 }, "the body has no lines"],
    ["an unknown id", `A ${ZERO}\nK99 ${ZERO}\n`, TEXT, { offset: 67 }, 'no scenario "K99"'],
    ["a duplicate id without hashes", "A \nA\n", TEXT, { offset: 3 }, "line 2: A appears twice"],
    ["a short hash", `B ${ZERO.slice(1)}`, TEXT, { offset: 0 }, "the hash of B is invalid"],
    ["an additional word", `B ${ZERO} x`, TEXT, { offset: 0 }, "the hash of B is invalid"],
    ["a duplicate id", `A ${ZERO}\nA ${ZERO}`, TEXT, { offset: 67 }, "line 2: A appears twice"],
    ["bytes that aren't text", Uint8Array.of(0xff), TEXT, {}, "not valid UTF-8"],
    ["text that isn't JSON", "A", JSON_TYPE, { pointer: "" }, "not JSON"],
    [
      "an unknown member",
      '{"hashes":{},"x":1}',
      JSON_TYPE,
      { pointer: "" },
      'the body has unknown field "x"',
    ],
    ["an array", "[]", JSON_TYPE, { pointer: "" }, "expected"],
    [
      "an invalid hash",
      hashes({ A: "x" }),
      JSON_TYPE,
      { pointer: "/hashes/A" },
      'hashes.A is "x"; expected',
    ],
    ["a number", hashes({ A: 1 }), JSON_TYPE, { pointer: "/hashes/A" }, "hashes.A is 1; expected"],
    ["an unknown id", hashes({ "a/b": ZERO }), JSON_TYPE, { pointer: "/hashes/a~1b" }, "a/b"],
    [
      "__proto__",
      `{"hashes":{"__proto__":"${ZERO}"}}`,
      JSON_TYPE,
      { pointer: "/hashes/__proto__" },
      "hashes.__proto__ is an unknown field; expected",
    ],
    [
      "a duplicate id in JSON",
      `{"hashes":{"A":"${ZERO}","\\u0041":"${ZERO}"}}`,
      JSON_TYPE,
      { pointer: "/hashes/A" },
      "hashes.A appears twice; expected",
    ],
  ])("rejects %s, and names it: %s", async (_, body, headers, where, words) => {
    const response = await post(`${PUBLISHED}/score`, body, headers);
    const problem = await response.json<ProblemBody>();
    expect(problem).toMatchObject({ status: 400, code: "invalid-body" });
    expect(problem.errors[0]).toMatchObject(where);
    expect(problem.errors[0]?.detail).toContain(words);
  });

  test.each<[string, BodyInit, Record<string, string>, number, string]>([
    ["a body of 20 KB", "\n".repeat(20_000), TEXT, 413, "body-too-large"],
    ["a picture", "x", { "Content-Type": "image/png" }, 415, "unsupported-media-type"],
  ])("rejects %s", async (_, body, headers, status, code) => {
    const response = await post(`${PUBLISHED}/score`, body, headers);
    expect(await response.json()).toMatchObject({ status, code });
  });
});

test("each suite is listed once", async () => {
  const { suites } = await getJson<{ suites: { id: string }[] }>("/v1/labs/zab/suites");
  expect(suites.map(({ id }) => id)).toEqual(["published", "catalogue", "basic", "thorough"]);
});

describe("known bugs", () => {
  test.each(LABS.map((lab) => ({ lab })))(
    "of $lab.id are available as a list and one by one",
    async ({ lab }) => {
      const { bugs } = await getJson<{ bugs: { id: string; href: string }[] }>(
        `/v1/labs/${lab.id}/bugs`,
      );
      expect(bugs.map(({ id }) => id)).toEqual(catalogueOf(lab).map(({ id }) => id));
      expect(bugs.length).toBeGreaterThan(lab.bugs.length);
      const [first] = bugs as [(typeof bugs)[number]];
      expect(await getJson(first.href)).toEqual(first);
    },
  );

  test("say which scenarios they fail", async () => {
    expect(await getJson("/v1/labs/zab/bugs/propose-no-try-commit")).toMatchObject({
      kind: "protocol",
      is_observable: true,
      readings: 1,
      fails: [
        { suite: "published", always: ["D"], sometimes: [] },
        { suite: "catalogue" },
        { suite: "basic" },
        { suite: "thorough" },
      ],
    });
    expect(await getJson("/v1/labs/kv/bugs/replay-keeps-state")).toMatchObject({
      is_observable: false,
      fails: [
        { always: [], sometimes: [] },
        { always: [], sometimes: [] },
        { always: [], sometimes: [] },
        { always: [], sometimes: [] },
      ],
    });
  });
});

test.each([
  ["/v1/labs/zab/suites/other", "suite", "expected one of published, catalogue, basic, thorough"],
  ["/v1/labs/zab/bugs/other", "bug", "/v1/labs/zab/bugs"],
  ["/v1/labs/zab/bugs/constructor", "bug", "no known bug"],
])("%s isn't found, and the error names it", async (path, parameter, words) => {
  const response = await call(path);
  const problem = await response.json<ProblemBody>();
  expect(problem).toMatchObject({ status: 404, code: "not-found" });
  expect(problem.errors[0]).toMatchObject({ parameter });
  expect(problem.errors[0]?.detail).toContain(words);
});
