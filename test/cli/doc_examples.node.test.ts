import { chmodSync, mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { normalizePlatform } from "../../scripts/exam/examples.ts";
import { BIN_COMMAND, COMPILE_CACHE_ENV, ROOT, run, temporaryFolder, write } from "./support.ts";

/** Runs the commands in the documents, and compares their output with the shown one. */

/** Only pages whose commands need no server, because these tests must not use the network. */
const PAGES = ["docs/cli.md", "docs/own_programs.md", "docs/formats.md", "docs/own_labs.md"];

interface Command {
  readonly typed: string;
  readonly printed: string;
}

/** The commands of a page in order. A block that begins with a file name is written to that file first. */
function commandsOf(page: string, folder: string): Command[] {
  const commands: Command[] = [];
  for (const [, language, text = ""] of page.matchAll(/^```(\w+)\n(.*?)^```$/gms)) {
    const [, file] = /^# ([\w.-]+\.\w+)\n/.exec(text) ?? [];
    if (file !== undefined) write(folder, file, text);
    if (language !== "console") continue;
    for (const part of text.split(/^\$ /m).slice(1)) {
      const [typed = "", ...lines] = part.split("\n");
      commands.push({ typed, printed: lines.join("\n").trimEnd() });
    }
  }
  return commands;
}

describe.concurrent("the examples", { tags: "deep" }, () => {
  test.each(PAGES)("in %s print the documented output", async (path) => {
    const folder = temporaryFolder();
    mkdirSync(join(folder, "bin"));
    chmodSync(write(folder, "bin/assay", `#!/bin/sh\nexec ${BIN_COMMAND} "$@"\n`), 0o755);
    symlinkSync(join(ROOT, "conformance"), join(folder, "conformance"));
    const commands = commandsOf(readFileSync(join(ROOT, path), "utf8"), folder);
    expect(commands.filter(({ typed }) => typed.includes("://"))).toEqual([]);
    // npm sets npm_command, and then commands begin with npx.
    const env = {
      ...COMPILE_CACHE_ENV,
      PATH: `${folder}/bin:${process.env["PATH"]}`,
      npm_command: undefined,
    };
    const got: Command[] = [];
    for (const { typed } of commands) {
      const { stdout } = await run("bash", ["-c", typed], { cwd: folder, env });
      got.push({
        typed,
        printed: normalizePlatform(Buffer.from(stdout, "latin1").toString("utf8")).trimEnd(),
      });
    }
    expect(got).toEqual(commands);
  });
});
