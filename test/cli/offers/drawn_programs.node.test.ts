import { hash } from "node:crypto";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { casesOf } from "../../../src/cli/exam/cases.ts";
import { examineAll } from "../../../src/cli/exam/examine.ts";
import { examinerOf } from "../../../src/cli/exam/examine_scenario.ts";
import { stateOracleOf } from "../../../src/cli/oracles/oracles.ts";
import { DigestChecker } from "../../../src/cli/program/digest_checker.ts";
import { LocalChecker, simulatedLab } from "../../../src/front_door/local_checker.ts";
import { PostedSuite } from "../../../src/front_door/suite/posted_suite.ts";
import { casesOfSuite, readScenarios } from "../../../src/front_door/suite/scenario_outputs.ts";
import { decideSuite } from "../../../src/front_door/verdict/decide_suite.ts";
import { basicScenarios } from "../../../src/labs/define.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { digestText } from "../../../src/recorded/digest_list.ts";
import { script, temporaryFolder } from "../support.ts";
import { answerOf, CASES, offeredBy, programs } from "./drawn_program.ts";

const folder = temporaryFolder();
const scenarios = basicScenarios(kv)
  .filter(({ parameters }) => Number(parameters.ops) > 2)
  .sort((a, b) => Number(a.parameters.ops) - Number(b.parameters.ops))
  .slice(0, CASES);
const cases = casesOf(kv, { scenarios });
const RIGHT = await Promise.all(
  cases.map(async ({ scenario }) => ({
    hash: Buffer.from(scenario.listed.sha256),
    dump: Buffer.from((await simulatedLab(kv).dumpOf(scenario)).dump),
    digests: Buffer.from(digestText(await simulatedLab(kv).digestsOf(scenario))),
  })),
);

/** A program's answer to each command line. */
function answersOf(program) {
  const entries = cases.flatMap(({ scenario }, i) =>
    ["hash", "dump", "digests", "no-such-flag"].map((name) => {
      const flag = name === "hash" ? "" : `--${name}`;
      const args = `${scenario.flags} ${flag}`.trim();
      const question = { flag, args, right: RIGHT[i][name], hash: RIGHT[i].hash };
      return [args, answerOf(program, program[name]?.[i] ?? "like an unknown flag", question)];
    }),
  );
  return new Map(entries);
}

const octal = (text) => [...Buffer.from(text)].map((byte) => `\\${byte.toString(8)}`).join("");

async function byExam(answers) {
  const branches = [...answers].map(
    ([args, { code, stdout, stderr }]) =>
      `"${args}") printf '${octal(stdout)}'; printf %s "${stderr.replaceAll('"', '\\"')}" >&2; exit ${code} ;;`,
  );
  const program = script(folder, "drawn.sh", `case "$*" in\n${branches.join("\n")}\nesac`);
  const timed = { program, timeoutMilliseconds: 600_000 };
  const digestChecker = new DigestChecker(timed, stateOracleOf(undefined));
  const { run } = examinerOf({ ...timed, checker: new LocalChecker(), digestChecker });
  const { rows, tallies } = await examineAll([{ run }], cases, { jobs: 2 });
  return { verdicts: rows.flat(), tally: tallies[0] };
}

/** Follows the oracle's instructions as the job does. */
async function byJob(answers) {
  const [starts, outputs, notes] = [new Map(), new Map(), new Map()];
  let files = new Map();
  for (let requests = 1; requests < 10; requests++) {
    const posted = new PostedSuite({ program: "kvctl", starts, files, notes }, true);
    const read = await readScenarios(posted, casesOfSuite(kv, scenarios));
    if (!posted.isPending) return { ...decideSuite(read), requests };
    for (const { name, flags } of posted.instructions.runs.values()) {
      const { code, stdout, stderr } = answers.get(flags);
      const bytes = Buffer.from(stdout);
      const head = Buffer.from(bytes.toString("latin1", 0, 80).split("\0")[0], "latin1");
      outputs.set(name, bytes);
      starts.set(name, {
        code,
        stderr,
        output: { sha256: hash("sha256", bytes), size: bytes.length, head },
      });
    }
    for (const [name, word] of posted.instructions.notes) notes.set(name, word);
    files = new Map([...posted.instructions.sends].map((name) => [name, outputs.get(name)]));
  }
  throw new Error("the job doesn't end");
}

const outcomesOf = ({ verdicts }) => verdicts.map(({ outcome }) => outcome);

function comparedInPass(result) {
  if (outcomesOf(result).some((outcome) => outcome !== "passed")) return null;
  return ["hash", "dump", "digests"].filter((name) => result.tally.compared[name] === CASES);
}

test("the job passes every correct program, and no wrong one", async () => {
  const property = fc.property(programs, async (program) => {
    const job = await byJob(answersOf(program));
    const offered = offeredBy(program);
    expect(comparedInPass(job)).toEqual(offered);
    // Such a panic differs in each case, so each needs its own start with an unknown flag.
    if (offered?.includes("hash") && program.unknown !== "a panic with all arguments")
      expect(job.requests).toBe(2);
  });
  await fc.assert(property, { seed: 1, numRuns: 2000 });
});

test("so does an exam, and both agree on each case", async () => {
  const property = fc.property(programs, async (program) => {
    const answers = answersOf(program);
    const [exam, job] = [await byExam(answers), await byJob(answers)];
    const offered = offeredBy(program);
    // Only the job takes a dump instead of the hash.
    expect(comparedInPass(exam)).toEqual(offered?.includes("hash") ? offered : null);
    if (job.tally.compared.hash < CASES) return;
    // The job reads only the first digests in full, so it calls later unreadable ones wrong.
    const comparable = (result) =>
      outcomesOf(result).map((outcome, i) =>
        job.verdicts[i].listing ? outcome === "passed" : outcome,
      );
    expect([comparable(exam), exam.tally.offers]).toEqual([comparable(job), job.tally.offers]);
  });
  await fc.assert(property, { seed: 2, numRuns: 100 });
});
