import { chmodSync } from "node:fs";
import { expect, test } from "vitest";
import { startProgram } from "../../../../src/cli/program/process/launcher.ts";
import { plainWords, planLaunch } from "../../../../src/cli/program/program_command.ts";
import { testRows } from "../../../support/deep.ts";
import { BIN_COMMAND, ROOT, run, temporaryFolder, write } from "../../support.ts";

/** program.node.test.ts covers reading a program's output and stopping it. */

test("programs that run at once get their own output, environment and folder", async () => {
  const folders = Array.from({ length: 8 }, temporaryFolder);
  const printed = folders.map(async (folder, i) => {
    const program = await startProgram(
      planLaunch('echo "$WHO $PWD"; exit $WHO'),
      { WHO: `${i}` },
      folder,
    );
    const chunks: Buffer[] = [];
    program.stdout.on("data", (chunk: Buffer) => chunks.push(chunk));
    program.stderr.resume();
    const { code } = await program.closed;
    program.release();
    return `${Buffer.concat(chunks)}${code}`;
  });
  expect(await Promise.all(printed)).toEqual(folders.map((folder, i) => `${i} ${folder}\n${i}`));
});

test("a program in a folder that doesn't exist gets an error", async () => {
  await expect(startProgram(planLaunch("true"), process.env, "/nowhere/here")).rejects.toThrow(
    "ENOENT",
  );
});

test("a line that can't be started gets an error, and leaves nothing to wait for", async () => {
  const script = `const { startProgram } = await import("${ROOT}/src/cli/program/process/launcher.ts");
    await startProgram({ words: null, line: "echo \\0" }, process.env).catch(() => console.log("refused"));`;
  const ended = await run(process.execPath, ["--input-type=module", "-e", script]);
  expect(ended).toMatchObject({ code: 0, stdout: "refused\n" });
});

/** Runs a command, then `true`, in a process whose first launcher is `execPath`. */
async function runWithLauncher(execPath: string, command: string) {
  const script = `const { runProgram } = await import("${ROOT}/src/cli/program/program.ts");
    const results = [];
    for (const [execPath, program] of [process.argv.slice(1), [process.execPath, "true"]]) {
      process.execPath = execPath;
      const result = await runProgram({ program, without: [], timeoutMilliseconds: 600000 }, "");
      results.push(result.trouble ?? result.kind);
    }
    console.log(JSON.stringify(results));`;
  const args = ["--input-type=module", "-e", script, execPath, command];
  const env = { TMPDIR: temporaryFolder() };
  return JSON.parse((await run(process.execPath, args, { env })).stdout);
}

test("a launcher that fails to start is reported with its stderr, and replaced", async () => {
  const broken = write(temporaryFolder(), "node", "#!/bin/sh\nprintf 'bad option' >&2; exit 9\n");
  chmodSync(broken, 0o755);
  const message = "the program could not be run: Assay's launcher exited with code 9";
  expect(await runWithLauncher(broken, "true")).toEqual([
    { kind: "not-started", message, stderr: "bad option" },
    "output",
  ]);
});

test("a launcher that dies during a run isn't reported as the program's crash", async () => {
  // Overfill the pipe, so that the kill happens only once Assay is reading.
  const command = "head -c 200000 /dev/zero; kill -KILL $PPID; sleep 600";
  expect(await runWithLauncher(process.execPath, command)).toMatchObject([
    { kind: "not-started", message: expect.stringContaining("launcher was killed by SIGKILL") },
    "output",
  ]);
});

testRows<[string, string]>(1, [
  ["named pipes", "$PATH"],
  ["sockets, for lack of mkfifo", "/nowhere"],
])("an exam that runs out of descriptors for %s suggests fewer jobs", async (_, path) => {
  const exam = "exam --lab zab --suite basic --jobs 40 --program true";
  expect(
    await run("sh", ["-c", `ulimit -n 50; PATH=${path} ${BIN_COMMAND} ${exam}`]),
  ).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("too many open files; use a lower --jobs"),
  });
});

test.each([
  ["./sim --name 'Old Tom' '' ", ["./sim", "--name", "Old Tom", ""]],
  ...["A=1 ./sim", "echo -e a", "./sim | cat", "~/sim", './sim "$A"', "./sim 'a", "a\nb"].map(
    (line) => [line, null] as const,
  ),
] as const)("%j starts without a shell as %j", (line, words) => {
  expect(plainWords(line)).toEqual(words);
});
