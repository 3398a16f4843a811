import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { buildBroken } from "../../../scripts/exam/broken_ports.ts";
import { PORTS } from "../../../scripts/exam/ports.ts";
import { asKind } from "../../../scripts/exam/program_kinds.ts";
import { deployedSettings } from "../../../scripts/support/deployment.ts";
import { serveLabFolders } from "../../../src/cli/lab_folder/open_folder.ts";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { raft } from "../../../src/labs/raft/index.ts";
import { BRIEF } from "../efforts.ts";
import { mutantProgram, runCli, script, temporaryFolder, write } from "../support.ts";
import { linesAt, routesOf } from "./routes.ts";

/** Tests real programs in an exam and the curl job. test/exam/answer/ tests random ones. */

let oracle: MiniflareOracle;
let splitBrain: string;
beforeAll(async () => {
  const go = PORTS.find(({ name }) => name === "go");
  const edit = {
    file: "internal/cluster/parameters.go",
    from: "p.Nodes/2 + 1",
    to: "(p.Nodes + 1) / 2",
  };
  [splitBrain, oracle] = await Promise.all([
    buildBroken(go, raft, temporaryFolder(), edit),
    startOracle(deployedSettings()),
  ]);
});
afterAll(() => oracle.stop());

/** Matches the published hashes, but follows two of the course's rules, so no single cause fits. */
const OTHER_RULES = mutantProgram("zab delay-by-tick+links-not-fifo");
const shell = (body: string) => script(temporaryFolder(), "program.sh", body);
const refusing = (flags: string) =>
  `case "$*" in ${flags}) echo "unknown flag" >&2; exit 2 ;; esac`;

describe.each(["exam", "job"] as const)("by %s", (route) => {
  const examine = (lab: string, program: string, suite: string) =>
    routesOf(lab, () => oracle.url)[route](program, suite);

  test("a wrong published hash is reported first, even if the program follows the course's rules", async () => {
    // Only scenario F has this partition.
    const program = shell(`${refusing("*--digests*|*--events*|*--dump-after*")}
exec ${OTHER_RULES} $(echo "$* " | sed 's/ --proposals 10 --partition 0,1 / --proposals 9 --partition 0,1 /')`);
    const { code, stdout } = await examine("zab", program, "published");
    expect(code).toBe(1);
    expect(stdout.split("\n").slice(0, 3)).toEqual([
      "1 of 6 cases failed: F",
      "FAILED  zab/F",
      expect.stringMatching(/^MISMATCH {2}zab scenario F: first divergence at /),
    ]);
    expect(linesAt("runbook", stdout)[0]).toContain("last_zxid");
    expect(linesAt("course", stdout)).toEqual([]);
  });

  test("a port with the course's rules passes the published suite, despite its digests", async () => {
    const { code, stdout } = await examine("zab", OTHER_RULES, "published");
    expect([code, stdout]).toEqual([0, expect.not.stringContaining("--digests")]);
  });

  test.each(["dump", "hash"] as const)(
    "two leaders in one term are never attributed to the course, with only the %s",
    async (kind) => {
      const { code, stdout } = await examine("raft", asKind(raft, splitBrain, kind), "basic");
      expect(code).toBe(1);
      expect(stdout).not.toContain("course");
      expect(linesAt("broken", stdout)[0]).toMatch(/violates the \S+ invariant/);
    },
  );
});

test("with one scenario, a protocol bug is labelled 'likely' unless the dump violates an invariant", async () => {
  const labelOf = async (bug: string) => {
    const args = ["exam", "--lab=zab", "--scenario=A", `--program=${mutantProgram(`zab ${bug}`)}`];
    return linesAt("cause", (await runCli(args, { effort: BRIEF })).stdout)[0]?.split(":")[0];
  };
  expect(await labelOf("counter-from-zero")).toBe("found");
  expect(await labelOf("epoch-plus-two")).toBe("likely");
  expect(await labelOf("role-from-one")).toBe("found");
});

test("the curl job reports a wrong step in a custom lab, even if later steps are correct", async () => {
  const counter = (wrongStep: number) =>
    shell(
      `case $3 in --dump) echo "$2" ;; --digests) seq 0 $(($2 - 1)) | awk '{ print $1, "h" ($1 == ${wrongStep}) }' ;; *) exit 2 ;; esac`,
    );
  const lab = join(temporaryFolder(), "counter");
  mkdirSync(lab);
  write(lab, "cases.tsv", "--steps 50\tlong\n");
  expect((await runCli(["record", `--lab=${lab}`, `--program=${counter(-1)}`])).code).toBe(0);
  const served = await startOracle({ labs: await serveLabFolders([lab]), hasPage: false });
  try {
    const { job } = routesOf("counter", () => served.url);
    expect((await job(counter(-1), "published")).code).toBe(0);
    const { code, stdout } = await job(counter(37), "published");
    expect(code).toBe(1);
    expect(stdout).toContain("the first wrong step is 37");
    expect(linesAt("rerun", stdout)).toEqual([expect.stringMatching(/ --steps 50 --digests$/)]);
  } finally {
    await served.stop();
  }
});
