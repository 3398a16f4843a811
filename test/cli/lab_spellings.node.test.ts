import { hash } from "node:crypto";
import { mkdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { serveLabFolders } from "../../src/cli/lab_folder/open_folder.ts";
import { type MiniflareOracle, startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { writeLab } from "./lab_folder/input_lab.ts";
import { HASH_OF_A, runCli, temporaryFolder, write } from "./support.ts";

/** @module-tag integration */

const CUSTOM_HASH = hash("sha256", "custom");
const customLab = writeLab("", { "cases.tsv": `-n 1\tA\t${CUSTOM_HASH}\n` }, "db-19");
const besideCustomLab = { cwd: dirname(customLab) };

describe("on the command line", () => {
  const list = (...words: string[]) => runCli(["exam", "--list", ...words]);

  test.each([
    ["--lab=ZAB --scenario=a", "--lab=zab --scenario=A"],
    ["--lab db-17 --scenario r042", "--lab=raft --scenario=R042"],
    ["--lab=Kv --suite=published --scenario=KV/b", "--lab=kv --scenario=B"],
    ["--lab=zab --scenario=LARGE", "--lab=zab --scenario=large"],
  ])("an exam with %s is the one with %s", async (typed, usual) => {
    expect(await list(...typed.split(" "))).toEqual({
      ...(await list(...usual.split(" "))),
      code: 0,
    });
  });

  test("lists, wildcards and the names in a suite file are exact", async () => {
    const row = "--seed 1 --nodes 1 --rounds 9 --proposals 0";
    const suite = `--suite=${write(temporaryFolder(), "suite.tsv", `${row}\tA\n${row}1\tb\n`)}`;
    for (const words of [["--skip=a"], ["--scenario=a*"], [suite, "--scenario=a"]]) {
      expect((await list("--lab=zab", ...words)).stderr).toContain("matches no case");
    }
    expect((await list("--lab=zab", suite, "--scenario=b")).stdout).toContain("zab/b");
  });

  test("only a real custom lab with exactly that name takes a spelling", async () => {
    const hashOf = async (lab: string, environment = besideCustomLab) =>
      (await runCli(["expected", "--lab", lab, "--scenario=A"], environment)).stdout.trim();
    expect(await hashOf("db-19")).toBe(CUSTOM_HASH);
    expect(await hashOf("DB-19")).toBe(HASH_OF_A);
    const cwd = temporaryFolder();
    mkdirSync(join(cwd, "db-19"));
    expect(await hashOf("db-19", { cwd })).toBe(HASH_OF_A);
    const { stderr } = await runCli(["record", "--lab=db-19", "--program=true"], { cwd });
    expect(stderr).toContain("db-19/cases.tsv");
  });

  test("a custom lab's cases are exact", async () => {
    const result = await runCli(["expected", "--lab=db-19", "--scenario=a"], besideCustomLab);
    expect(result.code).toBe(2);
  });
});

describe("on an oracle that serves a custom lab named db-19", () => {
  let oracle: MiniflareOracle;
  beforeAll(async () => {
    oracle = await startOracle({ labs: await serveLabFolders([customLab]), hasPage: false });
  });
  afterAll(() => oracle.stop());

  const LABS = [
    ["db-19", CUSTOM_HASH, "db-19"],
    ["DB-19", HASH_OF_A, "zab"],
    ["ZAB", HASH_OF_A, "zab"],
  ];

  test.each(LABS)("%s has one meaning in a URL and with --endpoint", async (name, sha256, lab) => {
    const response = await fetch(`${oracle.url}/v1/labs/${name}/expected?scenario=A`);
    expect(await response.json()).toMatchObject({ lab, sha256 });
    const words = [`--lab=${name}`, "--scenario=A", `--endpoint=${oracle.url}`];
    expect(await runCli(["verify", ...words, `--sha256=${sha256}`])).toMatchObject({ code: 0 });
  });

  test.each(LABS)(
    "a form for %s may use another case only if it is built in",
    async (name, sha256, lab) => {
      const body = new FormData();
      body.set("a", sha256);
      const url = `${oracle.url}/v1/labs/${name}/suites/published/verify?format=text`;
      const text = await (await fetch(url, { method: "POST", body })).text();
      expect(text).toContain(lab === "zab" ? "1 passed" : "the suite has no case");
    },
  );

  test("/score takes ids in any case, but each only once", async () => {
    const score = async (body: string) =>
      (
        await fetch(`${oracle.url}/v1/labs/ZAB/suites/published/score?format=text`, {
          method: "POST",
          body,
        })
      ).text();
    expect(await score(`a ${HASH_OF_A}`)).toContain("A  passed");
    expect(await score(`a ${HASH_OF_A}\nA ${HASH_OF_A}`)).toContain("A appears twice");
  });

  test.each([
    ["/v1/labs/kv/expected/B", "kv/expected?scenario=B&"],
    ["/v1/labs/DB-17/expected/r042", "raft/expected?scenario=R042&"],
    ["/v1/labs/kv/hash", "kv/expected?seed=42&ops="],
    ["/paxos/expected", "paxos/expected?seed="],
    ["/expected/B", "zab/expected?seed="],
    ["/v1/labs/db-19/expected/A", null],
    ["/v1/labs/orchard/expected/A", null],
  ])("the 404 for %s suggests %s", async (path, suggestion) => {
    const { detail } = await (await fetch(oracle.url + path)).json();
    if (suggestion === null) expect(detail).not.toContain("try");
    else expect(detail).toContain(`try ${oracle.url}/v1/labs/${suggestion}`);
  });
});

test("if the oracle can't say which lab is meant, no stale report survives", async () => {
  const oracle = await startOracle({ hasPage: false });
  await oracle.stop();
  const report = write(temporaryFolder(), "report.txt", "");
  const exam = ["exam", "--lab=ZAB", "--scenario=D", "--program=true", `--output=${report}`];
  await runCli(exam);
  expect(await runCli([...exam, `--endpoint=${oracle.url}`])).toMatchObject({ code: 2 });
  expect(readFileSync(report, "utf8")).toBe("");
});
