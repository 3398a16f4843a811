import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { quotedWord } from "../../../src/base/text/shell_word.ts";
import { block } from "../../../src/report/text_parts/block.ts";
import { quotedOption } from "../../../src/report/text_parts/local_commands.ts";
import { formatCommand } from "../../../src/report/text_parts/runnable_command.ts";
import { visible } from "../../../src/report/text_parts/visible.ts";

const SHELLS = ["/bin/sh", "/bin/dash", "/bin/bash"].filter((path) => existsSync(path));

function expectToPrint(line: string, text: string) {
  expect(visible(line)).toBe(line);
  for (const shell of SHELLS)
    expect(execFileSync(shell, ["-c", line], { encoding: "utf8" }), shell).toBe(text);
}

test.each([
  "two\nlines",
  "-\t1",
  "می\u200cروم 👩\u200d💻",
  "##[error] \x1b[0m",
  "::stop",
  "\r'\"\\n 100% %s $HOME `id` !! )",
])("a command or option with %j is one visible line that runs", (text) => {
  const command = `printf %s ${quotedWord(text)}`;
  expectToPrint(formatCommand(command), text);
  expectToPrint(block("rerun", command).lines.join(), text);
  const separator = text.startsWith("-") ? "=" : "";
  expectToPrint(`printf %s ${quotedOption("x", text)}`, `--x${separator}${text}`);
});

test("an ordinary command is printed as it is", () => {
  const command = "sh -c 'cat \"é 100%\"' a::b \\! > dump.bin";
  expect(formatCommand(command)).toBe(command);
  expect(quotedOption("program", "sh port.sh")).toBe("--program 'sh port.sh'");
});

test("a truncated command does nothing", () => {
  expectToPrint(formatCommand(`echo a\necho ${"b".repeat(5000)}`), "");
});
