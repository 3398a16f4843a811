import { expect, test } from "vitest";
import { examSchema } from "../../src/exam/exam.ts";
import { kv } from "../../src/labs/kv/index.ts";
import { call, dumpOf, type ProblemBody, post } from "./client.ts";

/**
 * Tests posting a suite's results directly. test/cli/post_dumps.node.test.ts tests the curl job.
 */

type Parts = [string, string | Blob][];

const [A, B] = kv.suites[0].scenarios;
const ZERO = "0".repeat(64);

function postSuite(parts: Parts): Promise<Response> {
  const form = new FormData();
  for (const [name, value] of parts) form.append(name, value);
  return post("/v1/labs/kv/suites/published/verify?diagnosis=0", form);
}

test.each<[string, Record<string, string>, string]>([
  ["its hash", { B: B.sha256 }, "passed"],
  ["sha256sum's line", { "kv/B": `${B.sha256}  -\n`, "B:digests": B.digests_sha256 }, "passed"],
  ["a wrong hash", { B: ZERO }, "failed"],
  ["wrong digests", { B: B.sha256, "B:digests": ZERO }, "failed"],
  ["nothing", {}, "trouble"],
  ["an empty part", { B: "" }, "trouble"],
  ["only digests", { "B:digests": B.digests_sha256 }, "trouble"],
  ["a newline after the printed hash", { "B:hash": `${B.sha256}\n` }, "trouble"],
  ["empty digests", { B: B.sha256, "B:digests": "" }, "trouble"],
  ["an empty dump beside its hash", { B: "", "B:hash": B.sha256 }, "trouble"],
  ["the negative code of a signal", { "B:exit": "-11" }, "trouble"],
  ["an error exit", { B: B.sha256, "B:exit": "1" }, "trouble"],
  ["a sanitizer's report", { B: B.sha256, "B:stderr": "ERROR: AddressSanitizer" }, "trouble"],
])("a case posted with %s gets the correct outcome and HTTP status", async (_, parts, outcome) => {
  const response = await postSuite([["A", A.sha256], ...Object.entries(parts)]);
  const { cases } = examSchema.parse(await response.json());
  expect(cases.map((testCase) => testCase.outcome)).toEqual(["passed", outcome]);
  expect(response.status).toBe(outcome === "passed" ? 200 : 422);
});

test("a wrong dump gets its first divergence", async () => {
  const [a, b] = [await dumpOf("kv", "scenario=A"), await dumpOf("kv", "scenario=B")];
  b[9] ^= 1;
  const response = await postSuite(Object.entries({ A: new Blob([a]), B: new Blob([b]) }));
  const { cases } = examSchema.parse(await response.json());
  expect(response.headers.get("Assay-Verdict")).toBe("mismatch");
  expect([cases[0].outcome, cases[1].report.first_divergence.offset]).toEqual(["passed", 9]);
});

test("the report quotes the rule of the first wrong event", { tags: "deep" }, async () => {
  // Remove one line from the event log, so that no known bug explains it.
  const events = await (await call("/v1/labs/zab/events?scenario=A")).text();
  const form = new FormData();
  form.append("A", ZERO);
  form.append("A:events", new Blob([events.split("\n").toSpliced(20, 1).join("\n")]));
  const response = await post("/v1/labs/zab/suites/published/verify", form);
  expect(await response.json()).toMatchObject({
    conclusion: { first_fault: { rule: { section: expect.stringContaining(".md") } } },
  });
});

test.each<[Record<string, string>, string]>([
  [{ Z: ZERO }, 'no case "Z"'],
  [{ A: ZERO, "kv/A": A.sha256 }, "kv/A appears twice"],
  [{ "A:exit": "no" }, "A:exit"],
  [{ ":program": "p", ":protocol": "2", ":starts": "0.hash\0" }, ":starts is truncated"],
  [{ ":program": "p", ":protocol": "99" }, "update the oracle"],
  [{ ":program": "p", ":protocol": "1" }, "download /post_dumps.sh again"],
  [{ ":program": "p" }, "download /post_dumps.sh again"],
  [{ ":program": "p", ":protocol": "2", ":notes": "suite older" }, "the suite changed"],
])("a suite with the parts %j is rejected", async (parts, words) => {
  const problem = await (await postSuite(Object.entries(parts))).json<ProblemBody>();
  expect(problem).toMatchObject({ code: "invalid-body", detail: expect.stringContaining(words) });
});

const PATH = "/v1/labs/kv/suites/published/verify?diagnosis=0";

test("a part's name may be percent-encoded", async () => {
  const parts = [A, B].map(
    ({ id, sha256 }) =>
      `--x\r\nContent-Disposition: form-data; name*=utf-8''kv%2F${id}\r\n\r\n${sha256}\r\n`,
  );
  const response = await post(PATH, `${parts.join("")}--x--\r\n`, {
    "Content-Type": "multipart/form-data; boundary=x",
  });
  expect(response.headers.get("Assay-Verdict")).toBe("match");
});

test("a suite's results may be posted as JSON", async () => {
  const dump = btoa(String.fromCharCode(...(await dumpOf("kv", "scenario=B"))));
  const verdictOf = async (members: object) => {
    const cases = [
      { name: "A", sha256: A.sha256, exit: 0, stderr: null },
      { name: "B", ...members },
    ];
    const { headers, status } = await post(PATH, JSON.stringify({ cases }), {
      "Content-Type": "application/json",
    });
    return headers.get("Assay-Verdict") ?? status;
  };
  const given = [
    { dump },
    { dump: dump.slice(4) },
    { dump, hash: "deadbeef" },
    {},
    { dump: "?" },
    { dumps: dump },
  ];
  expect(await Promise.all(given.map(verdictOf))).toEqual([
    "match",
    "mismatch",
    "trouble",
    "trouble",
    400,
    400,
  ]);
});

test("a partial batch from the curl job is pending, even if all its hashes are correct", async () => {
  const parts = {
    ":program": "p",
    ":protocol": "2",
    ":part": "",
    ":0.hash": A.sha256,
    ":1.hash": B.sha256,
  };
  const response = await postSuite(Object.entries(parts));
  expect([response.headers.get("Assay-Verdict"), await response.text()]).toEqual(["pending", ""]);
});
