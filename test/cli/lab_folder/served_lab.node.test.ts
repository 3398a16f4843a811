import { createHash } from "node:crypto";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { manifestText } from "../../../src/custom_labs/golden/manifest.ts";
import { orchardDump, orchardFiles, writeOrchard } from "../../support/orchard.ts";
import { runCli, script, temporaryFolder, write } from "../support.ts";

/** Tests commands with a lab that an oracle serves. */

let files = orchardFiles();
let fetched: string[] = [];
const server = createServer((request, response) => {
  const query = new URL(request.url ?? "", "http://x").searchParams;
  const file = query.get("lab") === "orchard" ? files.get(query.get("path") ?? "") : undefined;
  fetched.push(query.get("path") ?? "");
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

beforeEach(() => {
  [files, fetched] = [orchardFiles(), []];
});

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
  // Put the same flags in the manifest, as an earlier version that used a shell would have.
  const manifest = String(files.get("golden/manifest.json"));
  files.set("golden/manifest.json", manifest.replace("--days 90", "--days 90; echo gone"));
  const odd = await runCli(["exam", "--endpoint", url, "--lab", "orchard", "--program", "true"]);
  expect([odd.code, odd.stderr]).toEqual([
    2,
    expect.stringContaining(
      "the flags of spring come from the network and could run commands in your shell",
    ),
  ]);
});

describe("exam fetches only the files that differ from the program's output", () => {
  const sha256 = (text: string) => createHash("sha256").update(text).digest("hex");
  const names = Array.from({ length: 12 }, (_, i) => `n${i}`);
  const digestsOf = (name: string) => `0 start\n1 ${name}\n`;
  beforeEach(() => {
    const cases = names.map((name) => {
      const hashes = { sha256: sha256(name), digests_sha256: sha256(digestsOf(name)) };
      return [name, { flags: name, size_bytes: name.length, ...hashes, rules: "0.9" }] as const;
    });
    const facts = { program: "./it", layout_sha256: null };
    files = new Map([
      ["lab.yaml", "assay: 1\noutput: either\n"],
      ["cases.tsv", names.map((name) => `${name}\t${name}\n`).join("")],
      ["golden/manifest.json", manifestText({ ...facts, cases: new Map(cases) })],
      ...names.map((name) => [`golden/${name}.bin`, name] as const),
      ...names.map((name) => [`golden/${name}.digests`, digestsOf(name)] as const),
    ]);
  });

  const HASH = 'printf %s "$1" | sha256sum | cut -c -64';
  const ALL = `case $2 in --dump) printf %s "$1" ;; --digests) printf '0 start\\n1 %s\\n' "$1" ;; *) ${HASH} ;; esac`;
  const exam = async (lab: string[], body: string) => {
    const program = script(folder, "it.sh", body);
    const { code, stdout } = await runCli([
      "exam",
      ...lab,
      "--program",
      program,
      "--format",
      "json",
    ]);
    const read = JSON.parse(stdout, (key, value) =>
      /^(seconds|reproduce)$/.test(key) ? null : value,
    );
    return { code, cases: read.cases };
  };
  const served = () => ["--endpoint", url, "--lab", "orchard"];

  test.each([
    ["every output", ALL, 0, []],
    ["only hashes", HASH, 0, []],
    ["a wrong hash", `[ "$1" != n3 ] || set -- x\n${HASH}`, 1, ["n3.digests"]],
    [
      "a wrong dump",
      `[ "$1$2" != n3--digests -a "$1" = n3 ] && set -- x $2\n${ALL}`,
      1,
      ["n3.bin", "n3.digests"],
    ],
    ["wrong digests", `[ "$1$2" != n3--digests ] || set -- x $2\n${ALL}`, 1, ["n3.digests"]],
    [
      "unreadable digests",
      `[ "$1$2" != n3--digests ] || exec printf 'a b\\nc d\\n'\n${ALL}`,
      2,
      ["n3.digests"],
    ],
  ])("and gives a program with %s the folder's results", async (_, body, code, wanted) => {
    const result = await exam(served(), body);
    const golden = new Set(fetched.flatMap((path) => /^golden\/(n.*)/.exec(path)?.[1] ?? []));
    expect([result.code, [...golden]]).toEqual([code, wanted]);
    const local = `${temporaryFolder()}/orchard`;
    writeOrchard(local, files);
    expect(result).toEqual(await exam(["--lab", local], body));
  });

  test("and doesn't pass a case if such a file is lost", async () => {
    files.delete("golden/n3.digests");
    const { code, cases } = await exam(
      served(),
      `[ "$1$2" != n3--digests ] || set -- x $2\n${ALL}`,
    );
    expect([code, cases[3]]).toMatchObject([2, { trouble: { kind: "oracle" } }]);
  });
});
