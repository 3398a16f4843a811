import { expect, test } from "vitest";
import { raft } from "../../../src/labs/raft/index.ts";
import { createProgramFactory } from "../../support/sample_programs.ts";
import { BRIEF } from "../efforts.ts";
import { servePrograms } from "../served_programs.ts";
import { runCli } from "../support.ts";

const rafts = await createProgramFactory(raft);
const byCourse = rafts.build(["vigna-constant", "next-index-plus-one", "reject-no-retry"]);
const correct = rafts.build([]);

/** Prints only hashes, and rejects the invalid command lines that `explain` tries. */
const printHashes = (program) => (line: string) => {
  try {
    return program.run(line, []);
  } catch {
    return { code: 2, stderr: "invalid flags" };
  }
};

test.for([
  ["exam", 1],
  ["explain", 1],
  ["exam --program ./correct --cross", 0],
  ["exam --program ./correct --cross --suite basic", 0],
] as const)("%s lists the errata %i times", { tags: "integration" }, async ([command, count]) => {
  const cwd = await servePrograms({
    course: printHashes(byCourse),
    correct: printHashes(correct),
  });
  const args = [...command.split(" "), "--lab=raft", "--program=./course"];
  const { code, stdout } = await runCli(args, { cwd, effort: BRIEF });
  expect([code, stdout.match(/^ *errata /gm)?.length ?? 0]).toEqual([1, count]);
});
