import { existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test, vi } from "vitest";
import { main } from "../../../src/cli/main.ts";
import {
  BIN_COMMAND,
  COMPILE_CACHE_ENV,
  HASH_OF_A,
  run,
  runCli,
  script,
  temporaryFolder,
  write,
} from "../support.ts";

const expected = (...more: string[]) =>
  runCli(["expected", "--lab", "zab", "--scenario", "A", ...more]);

test("a command exits when its output pipe is closed", async () => {
  const folder = temporaryFolder();
  const layout = write(folder, "x.ksy", "meta: {id: x}\nseq: [{id: b, type: b9, repeat: eos}]\n");
  const command = `${BIN_COMMAND} annotate ${write(folder, "dump", new Uint8Array(99_999))} --layout ${layout}`;
  // The last field is truncated, so exit code 0 shows that the command stopped before reaching it.
  const early = await run("bash", ["-o", "pipefail", "-c", `${command} | head -n 1`]);
  expect(early).toEqual({ code: 0, stdout: expect.stringMatching(/^0x00 .*\n$/), stderr: "" });
});

test("a wrong dump exits with 1 even if nobody reads the report", async () => {
  const folder = temporaryFolder();
  const verify = `${BIN_COMMAND} verify --lab zab --scenario A ${write(folder, "dump", "wrong")}`;
  // Close the pipe's reader before the command starts.
  const command = `exec 3> >(:); wait $!; ${verify} >&3`;
  expect(await run("bash", ["-c", command])).toMatchObject({ code: 1, stderr: "" });
});

describe("the file of --output", () => {
  test("gets its folder created before the run", async () => {
    const folder = temporaryFolder();
    const file = join(folder, "reports/new/junit.xml");
    const program = script(folder, "p.sh", `[ -d ${folder}/reports/new ] && printf ${HASH_OF_A}`);
    const line = `exam --lab zab --scenario A --program P --format junit --output ${file}`;
    const words = line.split(" ").map((word) => (word === "P" ? program : word));
    expect(await runCli(words)).toMatchObject({ code: 0, stdout: "" });
    expect(readFileSync(file, "utf8")).toContain('tests="1"');
  });

  test.each([
    ["in a file instead of a folder", "file/junit.xml", "file isn't a folder"],
    ["that is a folder", ".", "it is a folder"],
  ])("%s is refused before the run", async (_, name, why) => {
    const folder = temporaryFolder();
    write(folder, "file", "");
    const file = `${folder}/${name}`;
    const program = script(folder, "p.sh", `touch ${folder}/ran`);
    const ended = await runCli(["exam", "--lab", "zab", "--program", program, "--output", file]);
    expect(ended).toMatchObject({ code: 2, stdout: "" });
    expect(ended.stderr).toMatch(new RegExp(`can't write --output ${file}: .*${why}`));
    expect(existsSync(`${folder}/ran`)).toBe(false);
  });

  test.runIf(existsSync("/dev/full"))(
    "is written even if the disk of another output is full",
    async () => {
      const hash = join(temporaryFolder(), "hash");
      const outputs = ["--format", "dump", "--output", "/dev/full", "--format", "hash"];
      const ended = await expected(...outputs, "--output", hash);
      expect(ended).toMatchObject({ code: 2, stderr: expect.stringContaining("ENOSPC") });
      expect(readFileSync(hash, "utf8")).toBe(HASH_OF_A);
    },
  );

  test("is also written by assay events", async () => {
    const file = join(temporaryFolder(), "events.txt");
    const line = ["events", "--lab", "zab", "--scenario", "D"];
    const { stdout } = await runCli(line);
    expect(await runCli([...line, "--output", file])).toMatchObject({ code: 0, stdout: "" });
    expect(readFileSync(file, "utf8")).toBe(stdout);
  });
});

test("assay verify prints where a dump is wrong before it looks for the cause", async () => {
  const folder = temporaryFolder();
  const [dump, file] = [write(folder, "dump.bin", "DSEZAB02"), join(folder, "report.txt")];
  const chunks: string[] = [];
  const stdout = vi.spyOn(process.stdout, "write").mockImplementation((chunk) => {
    return chunks.push(String(chunk)) > 0;
  });
  const line = `verify --lab zab --scenario D ${dump} --format text --format text --output ${file}`;
  const code = await main(line.split(" ")).finally(() => stdout.mockRestore());
  expect(code).toBe(1);
  expect(chunks).toEqual([
    expect.stringMatching(/^MISMATCH {2}zab scenario D: .*magic is .*\n$/),
    expect.stringContaining("\n"),
  ]);
  expect(chunks.join("")).toBe(readFileSync(file, "utf8"));
});

test("assay exits with 2 if its standard output exceeds a file size limit", async () => {
  const file = join(temporaryFolder(), "labs.txt");
  const line = `ulimit -f 4; ${BIN_COMMAND} labs > ${file}`;
  const ended = await run("bash", ["-c", line], { env: COMPILE_CACHE_ENV });
  expect(statSync(file).size).toBe(4096);
  expect(ended).toMatchObject({ code: 2, stderr: expect.stringContaining("EFBIG") });
});
