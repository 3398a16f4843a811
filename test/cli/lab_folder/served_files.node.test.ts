import { spawn } from "node:child_process";
import { on } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { serveLabFolders } from "../../../src/cli/lab_folder/open_folder.ts";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { BIN, runCli, script, temporaryFolder } from "../support.ts";
import { writeLab } from "./input_lab.ts";

/** Tests how many requests an exam of a served lab takes, with the real oracle. */

const NAMES = Array.from({ length: LIMITS.batch_files + 4 }, (_, i) => `n${100 + i}`);
const LARGE = "x".repeat(LIMITS.batch_file_bytes + 1);

const FOLDERS = {
  flags: writeLab("", { "cases.tsv": NAMES.map((name) => `${name}\t${name}\n`).join("") }, "flags"),
  inputs: writeLab(
    "input: '*.in'\nexpected: '*.out'",
    Object.fromEntries(
      NAMES.flatMap((name) => ["in", "out"].map((end) => [`${name}.${end}`, textOf(name)])),
    ),
    "inputs",
  ),
};

function textOf(name: string): string {
  return name === "n105" ? LARGE : `${name}\n`;
}

const scripts = temporaryFolder();
const printing = (word: string) =>
  script(
    scripts,
    `${word}.sh`,
    `case $2 in --dump) echo ${word} $1 ;; --digests) echo 0 a; echo 1 ${word}$1 ;; *) exit 2 ;; esac`,
  );

let oracle: MiniflareOracle;
beforeAll(async () => {
  await runCli(["record", "--lab", FOLDERS.flags, "--program", printing("right")]);
  const labs = await serveLabFolders(Object.values(FOLDERS));
  oracle = await startOracle({ hasPage: false, labs });
});
afterAll(() => oracle.stop());

/**
 * Starts a proxy that logs requests for case files. It rejects batches with status `refusal`, if
 * set.
 */
async function proxy(refusal?: number) {
  const asked: string[] = [];
  const server = createServer(async (request, response) => {
    const { url = "", method } = request;
    const body = method === "POST" ? Buffer.concat(await request.toArray()) : undefined;
    const name = body ? "batch" : /n\d+\.\w+$/.exec(url)?.[0];
    if (name !== undefined) asked.push(name);
    if (body && refusal) return void response.writeHead(refusal, { "Retry-After": "60" }).end();
    const real = await fetch(oracle.url + url, { method, body });
    response.writeHead(real.status).end(await real.bytes());
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, asked };
}

async function exam(lab: string[], program: string) {
  const options = ["--jobs", "1", "--format", "json", "--program", program];
  const { code, stdout } = await runCli(["exam", ...lab, ...options]);
  const { cases } = JSON.parse(stdout, (key, value) =>
    /^(seconds|reproduce|command)$/.test(key) ? null : value,
  );
  return { code, cases };
}

const batches = (count: number) => Array(count).fill("batch");

test.each([
  ["flags", printing("right"), 0, []],
  ["flags", printing("wrong"), 1, [...batches(4), "n100.bin", "n100.digests"]],
  ["inputs", "cat", 0, [...batches(2), "n100.in", "n105.in"]],
  ["inputs", "sed s/n/m/", 1, [...batches(4), "n100.in", "n100.out", "n105.in"]],
] as const)(
  "case %#: a served lab of %s gives the same results as its folder, in few requests",
  async (id, program, code, wanted) => {
    const { url, asked } = await proxy();
    const result = await exam(["--endpoint", url, "--lab", id], program);
    expect([result.code, asked.sort()]).toEqual([code, wanted]);
    expect(result).toEqual(await exam(["--lab", FOLDERS[id]], program));
  },
);

test("after a batch fails, each file is requested separately", async () => {
  const { url, asked } = await proxy(405);
  const { code } = await exam(["--endpoint", url, "--lab", "inputs"], "cat");
  expect([code, asked.sort()]).toEqual([0, ["batch", ...NAMES.map((name) => `${name}.in`)]]);
});

test("a single case needs no batch", async () => {
  const { url, asked } = await proxy();
  const served = ["--endpoint", url, "--lab", "flags", "--scenario", "n103"];
  const { code } = await exam(served, printing("wrong"));
  expect([code, asked]).toEqual([1, ["n103.bin", "n103.digests"]]);
});

test("SIGTERM ends the wait for a busy oracle, and the report has the finished case", async () => {
  const { url } = await proxy(429);
  const options = ["--jobs=1", "--format=json", "--program=cat"];
  const child = spawn(process.execPath, [BIN, "exam", `--lab=${url}/v1/labs/inputs`, ...options]);
  const report = json(child.stdout);
  for await (const [text] of on(child.stderr, "data")) if (/is busy/.test(text)) break;
  child.kill("SIGTERM");
  expect(await report).toMatchObject({ totals: { passed: 1 }, not_run: NAMES.length - 1 });
});
