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
      /\ncause {5}the program is nondeterministic: runs of the same command differ first in operation 1\nrun twice .* --digests\n/,
    );
    expect(stdout).not.toMatch(/\ntried|rules out/);
    const exam: Exam = JSON.parse((await runCli([...line, "--format", "json"])).stdout);
    expect(exam).toMatchObject({
      conclusion: null,
      differing_runs: { message: expect.stringContaining("nondeterministic") },
    });
  },
);
