import { expect } from "vitest";
import type { Exam } from "../../../src/report/exam/exam.ts";
import { testRows } from "../../support/deep.ts";
import { mutantProgram, runCli, script, temporaryFolder } from "../support.ts";

const right = `${mutantProgram("kv none")} "$@"`;
const shuffled = `${right} | sed "2s/.........$/$(date +%N)/"`;

testRows(1, [["exam"], ["random", "--count", "3"]])(
  "assay %s doesn't diagnose a nondeterministic program",
  async (...words) => {
    const body = `case "$*" in *" --digests") ${shuffled} ;; *) exec ${right} ;; esac`;
    const program = script(temporaryFolder(), "random.sh", body);
    const line = [...words, "--lab", "kv", "--program", program];
    const { code, stdout } = await runCli(line);
    expect(code).toBe(1);
    expect(stdout).toMatch(
      /\ncause {5}the program is nondeterministic: runs of the same command first differ in operation 1\nrun twice .* --digests\n/,
    );
    expect(stdout).not.toMatch(/\ntried|rules out/);
    const exam: Exam = JSON.parse((await runCli([...line, "--format", "json"])).stdout);
    expect(exam).toMatchObject({
      conclusion: null,
      differing_runs: { message: expect.stringContaining("nondeterministic") },
    });
  },
);

testRows(2, [
  ["digests", `*--digests) first && ${shuffled} && exit`],
  ["hashes", `*--d* | *--events) exit 2 ;; *) first && printf %064d 0 && exit`],
  ["dumps", `*--dump) first && ${right} | tr k j && exit`],
])("an exam sees %s that are wrong only in the run that failed", async (output, branches) => {
  const folder = temporaryFolder();
  const body = `first() { mkdir '${folder}/ran' 2>/dev/null; }; case "$*" in ${branches} ;; esac; exec ${right}`;
  const program = script(folder, "flaky.sh", body);
  const { code, stdout } = await runCli([
    "exam",
    "--lab",
    "kv",
    "--scenario",
    "A",
    "--program",
    program,
  ]);
  expect(code).toBe(1);
  expect(stdout).toMatch(new RegExp(`nondeterministic: .* different ${output}\\n`));
});
