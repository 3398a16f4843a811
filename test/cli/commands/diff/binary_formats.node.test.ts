import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { zipSync } from "fflate";
import { describe, expect, test } from "vitest";
import { fromHex } from "../../../support/hex.ts";
import { runCli, script, temporaryFolder, write } from "../../support.ts";

/** Tests binary formats in commands other than `diff`. */

const folder = temporaryFolder();
const proto = write(folder, "unit.proto", 'syntax = "proto3"; message Unit { uint32 hp = 1; }');

describe("annotate", () => {
  const annotate = (name, bytes, ...options) =>
    runCli(["annotate", write(folder, name, bytes), ...options]);

  test("lists values with their offsets, bytes and styles", async () => {
    expect(await annotate("a.cbor", fromHex("a1 626870 9f 1855 ff"))).toEqual({
      code: 0,
      stdout: [
        "0x00  a1                       the file = {…} (a map of definite length)",
        "0x01  62 68 70 9f              hp = […] (a list of indefinite length)",
        "0x05  18 55                    hp[0] = 85 (uint8)",
        "",
      ].join("\n"),
      stderr: "",
    });
  });

  test("takes a .proto file, and pasted bytes", async () => {
    const { stdout } = await annotate("a.txt", "08 55\n", "--proto", proto, "--format", "json");
    expect(JSON.parse(stdout)).toMatchObject({ format: "protobuf", fault: null });
    expect(JSON.parse(stdout).fields.at(-1)).toMatchObject({ offset: 0, field: "hp", value: "85" });
  });

  test("lists an archive's files for git, using the same paths as diff", async () => {
    const zip = zipSync({ "a.txt": Buffer.from("one\ntwo\n"), "b.cbor": fromHex("8105") });
    const { stdout } = await annotate("a.zip.gz", gzipSync(zip), "--format", "names");
    expect(stdout).toContain('[name="a.txt"].content | one\n[name="a.txt"].content | two\n');
    expect(stdout).toContain('\n[name="b.cbor"].content[0] = 5 (');
  });

  test("gives git different lines for different bytes, even if the values are equal", async () => {
    const listed = async (digits) =>
      (await annotate("n.cbor", fromHex(digits), "--format", "names")).stdout;
    expect(await listed("f97e00")).not.toBe(await listed("f97e01"));
  });

  test("lists a broken file up to its parse error, and fails except when run for git", async () => {
    const { code, stdout, stderr } = await annotate(
      "cut.cbor",
      fromHex("82 01 1c"),
      "--as",
      "cbor",
    );
    expect([code, stdout]).toEqual([1, expect.stringContaining("[0] = 1")]);
    expect(stderr).toContain("from byte 2 on");
    const forGit = await annotate("cut.cbor", fromHex("82 01 1c"), "--format", "names");
    expect([forGit.code, forGit.stdout]).toEqual([0, expect.stringContaining("82011c")]);
  });
});

describe("a custom lab", () => {
  const lab = join(folder, "units");
  mkdirSync(lab);
  write(lab, "cases.tsv", "--n 1\tone\n");
  const right = script(folder, "right", String.raw`printf '\010\125'`);
  const padded = script(folder, "padded", String.raw`printf '\010\325\000'`);
  const wrong = script(folder, "wrong", String.raw`printf '\010\001'`);
  const run = (command, program, ...options) =>
    runCli([command, "--lab", lab, "--reference", right, "--program", program, ...options]);

  test("exam parses dumps with --proto, and keeps the option in the commands that it prints", async () => {
    const { code, stdout } = await run("exam", wrong, "--proto", proto);
    expect([code, stdout]).toEqual([1, expect.stringContaining("hp is 1, expected 85")]);
    expect(stdout).toContain(`--proto ${proto}`);
  });

  test("random accepts a format and ignore options", async () => {
    const random = (...options) =>
      run("random", padded, "--count", "2", "--as", "protobuf", ...options, "--", "--n", "1..9");
    expect((await random()).code).toBe(1);
    expect((await random("--ignore", "value spelling")).code).toBe(0);
  });

  test("--as rejects an encoding such as hex", async () => {
    expect((await run("exam", right, "--as", "hex")).code).toBe(2);
  });
});
