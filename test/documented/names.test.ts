import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { load } from "js-yaml";
import { describe, expect, test } from "vitest";
import packageJson from "../../package.json" with { type: "json" };
import * as library from "../../src/library.ts";
import { parseFragment } from "../../src/report/links/page_url.ts";

/** The names that the manual shows, apart from commands and requests. */

const ROOT = join(import.meta.dirname, "../..");
const textOf = (path: string): string => readFileSync(join(ROOT, path), "utf8");

test("the action has its inputs and outputs, and no new input is required", () => {
  const { inputs, outputs } = load(textOf("action.yml"));
  expect(Object.keys(inputs)).toEqual(
    expect.arrayContaining(
      "lab program suite scenario known-failing package integrity endpoint timeout working-directory".split(
        " ",
      ),
    ),
  );
  expect(Object.keys(outputs)).toEqual(
    expect.arrayContaining(["outcome", "exit-code", "junit", "sarif", "json"]),
  );
  const required = Object.entries<{ required?: boolean }>(inputs).filter(
    ([, input]) => input.required,
  );
  expect(["lab", "program"]).toEqual(expect.arrayContaining(required.map(([name]) => name)));
});

test("the package has its command and its exports", () => {
  expect(packageJson.bin).toHaveProperty("assay");
  expect(Object.keys(packageJson.exports)).toEqual(expect.arrayContaining([".", "./package.json"]));
});

test.each([
  "bin/assay",
  "scripts/verify.sh",
  "scripts/cross_test.sh",
  "fixtures/zab/vectors.tsv",
  "fixtures/kv/vectors.tsv",
  "conformance/README.md",
  "conformance/examples/rust.yml",
  "conformance/examples/go.yml",
  "conformance/examples/cpp.yml",
  "conformance/examples/gitlab.yml",
  "conformance/examples/exam.sh",
  "conformance/ports/rust/Cargo.toml",
])("%s exists", (path) => {
  expect(existsSync(join(ROOT, path))).toBe(true);
});

test("the documented example of the library works", async () => {
  const { asText, expected, Problem, verify } = library;
  const right = await expected({ lab: "zab", scenario: "D" });
  expect([right.sha256.slice(0, 8), right.provenance]).toEqual(["d4dbb92f", "published"]);
  const parameters = { seed: 7, ops: 3, keys: 2, workload: "default" };
  expect((await expected({ lab: "kv", parameters })).sha256).toMatch(/^081efca5/);
  const report = await verify({ lab: "zab", scenario: "D" }, right.dump.slice().fill(0, 33, 41));
  expect(report.diagnosis?.findings[0]?.bug).toBe("propose-no-try-commit");
  expect(asText(report)).toMatch(/^MISMATCH {2}zab scenario D: first divergence at 0x21 /);
  expect(await verify({ lab: "zab", scenario: "D" }, right.sha256)).toMatchObject({
    verdict: "match",
  });
  await expect(expected({ lab: "zab", scenario: "Z" })).rejects.toThrow(Problem);
});

describe("a saved link to the web UI opens", () => {
  const subject = { lab: "zab", scenario: "D" };
  test.each([
    ["#verify?lab=zab&scenario=D&dump=eA", { tab: "verify", subject, dump: Uint8Array.of(0x78) }],
    [
      `#verify?lab=zab&scenario=D&sha256=${"0".repeat(64)}&finding=46:entries%5B1%5D.key_len:3:2`,
      {
        sha256: "0".repeat(64),
        finding: { offset: 46, field: "entries[1].key_len", expected: "3", actual: "2" },
      },
    ],
    [
      "#verify?lab=zab&seed=7&nodes=3&rounds=9&proposals=4&after=3&at=29",
      { subject: { scenario: null, parameters: { seed: "7" }, after: "3" }, at: "29" },
    ],
    [
      "#explore?lab=zab&scenario=D&tick=169&from=160&until=180&bug=no-vote-reply",
      { tab: "explore", tick: 169, from: 160, until: 180, bug: "no-vote-reply" },
    ],
    ["#compare?lab=zab&dump=eA&dump_b=eQ", { tab: "compare", dump_b: Uint8Array.of(0x79) }],
    ["#suites?lab=kv", { tab: "suites" }],
    ["#api", { tab: "api" }],
  ])("%s", (fragment, state) => {
    expect(parseFragment(fragment)).toMatchObject({ ...state, parseErrors: [] });
  });
});
