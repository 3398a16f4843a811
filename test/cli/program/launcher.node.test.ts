import { expect, test } from "vitest";
import { startProgram } from "../../../src/cli/program/launcher.ts";
import { plainWords } from "../../../src/cli/program/program_command.ts";
import { ROOT, run, temporaryFolder } from "../support.ts";

/** program.node.test.ts tests how Assay reads and ends a program under exam. */

test("programs that run at once get their own output, environment and folder", async () => {
  const folders = Array.from({ length: 8 }, temporaryFolder);
  const printed = folders.map(async (folder, i) => {
    const program = await startProgram('echo "$WHO $PWD"; exit $WHO', { WHO: `${i}` }, folder);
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
  await expect(startProgram("true", process.env, "/nowhere/here")).rejects.toThrow("ENOENT");
});

test("a line that can't be started gets an error, and leaves nothing to wait for", async () => {
  const script = `const { startProgram } = await import("${ROOT}/src/cli/program/launcher.ts");
    await startProgram("echo \\0", process.env).catch(() => console.log("refused"));`;
  const ended = await run(process.execPath, ["--input-type=module", "-e", script]);
  expect(ended).toMatchObject({ code: 0, stdout: "refused\n" });
});

test.each([
  ["./sim --name 'Old Tom' '' ", ["./sim", "--name", "Old Tom", ""]],
  ...["A=1 ./sim", "echo -e a", "./sim | cat", "~/sim", './sim "$A"', "./sim 'a", "a\nb"].map(
    (line) => [line, null] as const,
  ),
] as const)("%j starts without a shell as %j", (line, words) => {
  expect(plainWords(line)).toEqual(words);
});
