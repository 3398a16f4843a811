import { readdirSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { expect, test } from "vitest";
import { writeLab } from "../../lab_folder/input_lab.ts";
import { BIN, run, script, TERMINAL_ENV, temporaryFolder } from "../../support.ts";

/** Runs the command line on a real terminal of 80 by 24. */

const folder = temporaryFolder();
const hangs = script(folder, "hangs.sh", "sleep 600");
const SIGINT = -2;

/** Presses Ctrl-C once `trigger` has appeared. `rows` are what remains on the terminal. */
async function runOnTerminal(args: string[], trigger = "") {
  const driver = join(import.meta.dirname, "pseudo_terminal.py");
  const { stdout } = await run("python3", [driver, trigger, process.execPath, BIN, ...args], {
    env: { ...TERMINAL_ENV, TMPDIR: folder },
  });
  const { output, code } = JSON.parse(stdout);
  const rows = output
    .split("\r\n")
    // biome-ignore lint/suspicious/noControlCharactersInRegex: this is how a terminal erases a row
    .map((row) => stripVTControlCharacters(row.replace(/.*\r\u001b\[K/s, "")));
  return { output, code, rows };
}

test("a crash's message is on the last screen, and the status line is gone", async () => {
  const panics = script(folder, "panics.sh", "echo 'panic: oh no' >&2; seq 40 >&2; exit 2");
  const { output, code, rows } = await runOnTerminal(["exam", "--lab=kv", `--program=${panics}`]);
  expect(code).toBe(2);
  expect(output).toContain("running, 0 of 2 done\u001b[K");
  expect(rows[0]).toBe("2 of 2 cases in trouble (crashed): A, B");
  expect(rows.slice(-6)).toEqual([
    rows[0],
    "TROUBLE  kv/A",
    expect.stringMatching(/^crashed: /),
    "  | panic: oh no",
    "0 passed, 0 failed, 2 in trouble",
    "",
  ]);
});

test("an exam names the case that hangs, and reports after Ctrl-C", async () => {
  const args = ["exam", "--lab=kv", `--program=${hangs}`];
  const { code, rows } = await runOnTerminal(args, "s for kv/A");
  expect(code).toBe(2);
  expect(rows[0]).toMatch(/^ENDED {2}/);
});

test.each(["bisect", "contract", "events"])(
  "Ctrl-C kills assay %s, and leaves nothing on the screen",
  async (command) => {
    const args = [command, "--lab=zab", "--scenario=A", `--program=${hangs}`];
    expect(await runOnTerminal(args, "running")).toMatchObject({ code: SIGINT, rows: [""] });
  },
);

test("Ctrl-C kills assay record, and leaves neither the status line nor the lock", async () => {
  const lab = writeLab("output: stdout", { "cases.tsv": "-n 1\ta\n" }, "mine");
  const args = ["record", `--lab=${lab}`, `--program=${hangs}`];
  expect(await runOnTerminal(args, "running")).toMatchObject({ code: SIGINT, rows: [""] });
  expect(readdirSync(lab).sort()).toEqual(["cases.tsv", "lab.yaml"]);
});
