import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { deployedSettings } from "../../../scripts/support/deployment.ts";
import { startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { BIN, mutantProgram, ROOT, run, temporaryFolder, write } from "../support.ts";

/** Passes both outputs through `tee`, as a program that keeps a log does. */
function logged(command: string): string {
  const body = `exec > >(tee /dev/null) 2> >(tee /dev/null >&2)\n${command} "$@"\n`;
  return `bash ${write(temporaryFolder(), "logged.sh", body)}`;
}

function assay(...args: string[]) {
  return run(process.execPath, [BIN, ...args]);
}

/** Runs each kind of command on a correct and a wrong program. */
async function collectVerdicts(oracleUrl: string) {
  const right = logged(mutantProgram("zab none"));
  const wrong = logged(mutantProgram("zab counter-from-zero"));
  const verdicts = [];
  const lab = temporaryFolder();
  write(lab, "cases.tsv", "--seed 42 --nodes 3 --rounds 1000 --proposals 5\tone\n");
  for (const program of [right, wrong]) {
    const exam = ["exam", "--lab", "zab", "--program", program];
    const env = { ORACLE: oracleUrl, LAB: "zab", PROGRAM: program };
    const results = {
      exam: await assay(...exam),
      cross: await assay(...exam, "--program", logged(mutantProgram("zab none")), "--cross"),
      record: await assay("record", "--lab", lab, "--program", program),
      bisect: await assay("bisect", "--lab", "zab", "--scenario", "A", "--program", program),
      job: await run("bash", [join(ROOT, "conformance/examples/post_dumps.sh")], { env }),
    };
    const { exam: examined, cross, job, bisect } = results;
    verdicts.push({
      codes: Object.values(results).map(({ code }) => code),
      totals: [examined, cross, job].map(({ stdout }) => stdout.split("\n").at(-2)),
      bisection: bisect.stdout.split("\n")[0],
      recorded: readFileSync(join(lab, "golden/one.bin")),
    });
  }
  return verdicts;
}

test("eight busy loops change no verdict", { tags: "deep" }, async () => {
  const oracle = await startOracle(deployedSettings());
  onTestFinished(() => oracle.stop());
  const idle = await collectVerdicts(oracle.url);
  expect(idle.map(({ codes }) => codes)).toEqual([Array(5).fill(0), Array(5).fill(1)]);
  for (let i = 0; i < 8; i++) {
    // A loop also ends if this process is killed.
    const loop = spawn("sh", ["-c", "while kill -0 $PPID; do :; done"], { stdio: "ignore" });
    onTestFinished(() => void loop.kill());
  }
  expect(await collectVerdicts(oracle.url)).toEqual(idle);
});
