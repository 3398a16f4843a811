import { expect, test } from "vitest";
import { mutantProgram, runCli, script, temporaryFolder } from "../support.ts";

/** A ZAB program whose digests and events pass through `filter`, and then get CR LF. */
function crLfProgram(bug: string, filter = "cat"): string {
  const program = `${mutantProgram(`zab ${bug}`)} "$@"`;
  const lines = `${program} | ${filter} | awk '{ printf "%s\\r\\n", $0 }'`;
  const body = `case "$*" in *--digests | *--events) ${lines} ;; *) exec ${program} ;; esac`;
  return script(temporaryFolder(), "zabctl", body);
}

const assay = (command: string, program: string) =>
  runCli([command, "--lab", "zab", "--scenario", "A", "--program", program]);

test.each([
  ["events", "none", 0],
  ["events", "no-vote-reply", 1],
  ["bisect", "none", 0],
  ["bisect", "no-vote-reply", 1],
])("assay %s reports the same for CR LF as for LF (bug: %s)", async (command, bug, code) => {
  const reportOn = async (program: string) => {
    const result = await assay(command, program);
    return [result.code, result.stdout.replaceAll(program, "PROGRAM")];
  };
  const report = await reportOn(crLfProgram(bug));
  expect(report[0]).toBe(code);
  expect(report).toEqual(await reportOn(mutantProgram(`zab ${bug}`)));
});

test("assay bisect finds where digests with CR LF differ between runs", async () => {
  const program = crLfProgram("none", 'sed "3s/.........$/$(printf %09d $$)/"');
  const { code, stdout } = await assay("bisect", program);
  expect(code).toBe(2);
  expect(stdout).toContain("runs of the same command first differ in tick 2");
});
