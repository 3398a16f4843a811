import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { build, PORTS, programOf } from "../../../scripts/exam/ports.ts";
import { asKind } from "../../../scripts/exam/program_kinds.ts";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { BRIEF } from "../efforts.ts";
import { ROOT, run, runCli, script, temporaryFolder } from "../support.ts";

/** Checks that exam, random and the curl job all follow the plan tested in test/exam/plan. */

const go = PORTS.find(({ name }) => name === "go");
const FULL = programOf(go, "zabctl");
const PLAIN = asKind(zab, FULL, "hash");

let oracle: MiniflareOracle;
beforeAll(async () => {
  expect(await build(go)).toBeNull();
  oracle = await startOracle();
});
afterAll(() => oracle.stop());

async function assay(...args: string[]) {
  const { code, stdout } = await runCli([...args, "--lab=zab", "--jobs=1", "--format=json"], {
    effort: BRIEF,
  });
  return { code, exam: JSON.parse(stdout) };
}

const command =
  (...args: string[]) =>
  (program: string, without?: string) =>
    assay(...args, `--program=${program}`, ...(without ? [`--without=${without}`] : []));
const CROSS = ["--cross", "--names=a,b", `--program=env ${FULL}`];

const ROUTES = {
  exam: command("exam", "--suite=auto", "--skip=S*,B*"),
  "exam --cross": command("exam", "--suite=auto", "--skip=S*,B*", ...CROSS),
  random: command("random", "--count=12"),
  "random --cross": command("random", "--count=12", ...CROSS),
  async job(PROGRAM: string, WITHOUT = "") {
    const file = join(temporaryFolder(), "report.json");
    const env = { ORACLE: oracle.url, LAB: "zab", SUITE: "auto", PROGRAM, WITHOUT };
    const { code } = await run(
      "bash",
      [join(ROOT, "conformance/examples/post_dumps.sh"), `json=${file}`],
      { env },
    );
    return { code, exam: JSON.parse(readFileSync(file, "utf8")) };
  },
};

/** A program that logs its arguments, then runs `body`. */
function logging(body: string) {
  const folder = temporaryFolder();
  const program = script(folder, "program.sh", `echo "$*" >>${folder}/starts; ${body}`);
  return { program, starts: () => readFileSync(join(folder, "starts"), "utf8").trim().split("\n") };
}

describe.each(Object.keys(ROUTES))("%s", (route) => {
  test("passes a program with only the published flags", async () => {
    expect(await ROUTES[route](PLAIN)).toMatchObject({ code: 0, exam: { not_run: 0 } });
  });

  test.each([
    ["correct", `exec ${FULL} "$@"`, 0],
    ["wrong", `shift 2; exec ${FULL} --seed 5 "$@"`, 1],
  ])("never gives a %s program the flags of --without", async (_, body, code) => {
    const { program, starts } = logging(body);
    const result = await ROUTES[route](program, "dump,outage,events");
    expect(result).toMatchObject({ code, exam: { without: ["--dump", "--outage", "--events"] } });
    expect(starts().filter((line) => /--(dump|outage|events)( |$)/.test(line))).toEqual([]);
  });

  test("stops after five timeouts, and reports the cases that didn't run", async () => {
    const { program, starts } = logging("exit 124");
    const { code, exam } = await ROUTES[route](program);
    expect([code, starts().length, exam.totals.passed]).toEqual([route === "job" ? 1 : 2, 5, 0]);
    expect(exam.not_run).toBeGreaterThan(0);
  });
});

test("the cases that --without drops count as left out, in every route", async () => {
  const { exam: job } = await ROUTES.job(FULL, "outage");
  const { exam } = await command("exam", "--suite=auto")(FULL, "outage");
  expect(job.left_out).toBe(exam.left_out);
  for (const more of [[], CROSS]) {
    const examine = command("exam", "--suite=thorough", "--scenario=T2*", ...more);
    const [all, some] = [(await examine(FULL)).exam, (await examine(FULL, "outage")).exam];
    expect(all.left_out).toBeUndefined();
    expect(some.left_out).toBe(all.cases.length - some.cases.length);
    expect(exam.left_out).toBeGreaterThan(some.left_out);
  }
});

test.each([[[]], [CROSS]])(
  "--require still applies when --scenario selects one case: %j",
  async (more) => {
    const exam = command(
      "exam",
      "--suite=auto",
      "--scenario=S001",
      "--require=dump,outage",
      ...more,
    );
    expect([(await exam(FULL)).code, (await exam(PLAIN)).code]).toEqual([0, 2]);
  },
);
