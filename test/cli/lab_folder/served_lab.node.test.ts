import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, beforeAll, expect, test } from "vitest";
import { orchardDump, orchardFiles } from "../../support/orchard.ts";
import { runCli, script, temporaryFolder, write } from "../support.ts";

/** Tests commands with a lab that an oracle serves. */

const files = orchardFiles();
const server = createServer((request, response) => {
  const query = new URL(request.url ?? "", "http://x").searchParams;
  const file = query.get("lab") === "orchard" ? files.get(query.get("path") ?? "") : undefined;
  const parameter = query.get("lab") === "orchard" ? "path" : "lab";
  response.statusCode = file === undefined ? 404 : 200;
  response.end(file ?? JSON.stringify({ errors: [{ parameter, detail: "there is none" }] }));
});
let url = "";

beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterAll(() => void server.close());

const folder = temporaryFolder();

test("exam runs the program on its cases, and verify and expected ask for one", async () => {
  const program = script(
    folder,
    "port.sh",
    `cat '${write(folder, "port.bin", orchardDump(8, 40, 13))}'`,
  );
  const served = ["--endpoint", url, "--lab", "orchard", "--scenario", "spring"];
  const exam = await runCli(["exam", ...served, "--program", program]);
  expect([exam.code, exam.stdout]).toEqual([
    1,
    expect.stringContaining("trees[1].height is 13, expected 12"),
  ]);
  const address = `${url}/v1/labs/orchard`;
  expect(exam.stdout).toContain(`assay verify --lab ${address} --scenario spring dump.bin\n`);
  const right = write(folder, "right.bin", orchardDump(9, 40, 12));
  const options = ["--lab", address, "--scenario", "spring"];
  expect((await runCli(["verify", ...options, right])).code).toBe(0);
  const annotated = await runCli(["expected", ...options, "--format", "annotated"]);
  expect(annotated.stdout).toContain("trees[1].height = 12");
});

test("a lab that isn't there, and flags that a shell would run, are refused", async () => {
  const none = await runCli(["expected", "--endpoint", url, "--lab", "meadow"]);
  expect([none.code, none.stderr]).toEqual([2, `assay expected: ${url}: there is none\n`]);
  files.set("cases.tsv", "--days 90; echo gone\tspring\n");
  // As if an earlier version had recorded it.
  const manifest = String(files.get("golden/manifest.json"));
  files.set("golden/manifest.json", manifest.replace("--days 90", "--days 90; echo gone"));
  const odd = await runCli(["exam", "--endpoint", url, "--lab", "orchard", "--program", "true"]);
  expect([odd.code, odd.stderr]).toEqual([
    2,
    expect.stringContaining("the flags of spring could run commands in your shell"),
  ]);
});
