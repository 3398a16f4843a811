import { execFile } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { areEqual } from "../../src/base/bytes.ts";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { inParallel } from "../../src/cli/system/in_parallel.ts";
import type { Exam } from "../../src/exam/exam.ts";
import { scenarioOfFlags } from "../../src/labs/define.ts";
import { findLab } from "../../src/labs/index.ts";
import type { Lab, Run, Scenario } from "../../src/labs/lab.ts";
import { BUILD_ENVIRONMENT } from "../support/build_environment.ts";
import type { DeepRun } from "./deep_part.ts";
import { folderOf, type Port } from "./ports.ts";
import { printRow } from "./table.ts";

const JOBS = 2;

export interface Edit {
  readonly file: string;
  readonly from: string;
  readonly to: string;
}

/** An edit that introduces a known bug, and the flags of a scenario that reveals it. */
interface Mutation extends Edit {
  readonly lab: string;
  readonly bug: string;
  readonly flags: string;
}

const MUTATIONS: readonly Mutation[] = [
  {
    lab: "zab",
    bug: "propose-no-try-commit",
    file: "internal/zab/node.go",
    from: "\tn.broadcast(Propose{x})\n\tn.tryCommit()\n",
    to: "\tn.broadcast(Propose{x})\n",
    flags: "--seed 1 --nodes 1 --rounds 200 --proposals 5",
  },
  {
    lab: "zab",
    bug: "propose-filter-lax",
    file: "internal/zab/node.go",
    from: "\tcase !last.precedes(x.Zxid):\n\t\tn.requestHistory(from)\n",
    to: "",
    flags: "--seed 13 --nodes 2 --rounds 679 --proposals 13 --outage 328,422,0,1,328,422,1,0",
  },
  {
    lab: "raft",
    bug: "propose-no-advance",
    file: "internal/raft/node.go",
    from: "\tn.replicateToAll()\n\tn.advanceCommit()\n",
    to: "\tn.replicateToAll()\n",
    flags: "--seed 1 --nodes 1 --rounds 600 --proposals 7",
  },
  {
    lab: "paxos",
    bug: "nack-ballot-ignored",
    file: "internal/paxos/node.go",
    from: "\tn.promised = max(n.promised, m.Promised)\n",
    to: "",
    flags:
      "--seed 452305749363732732 --nodes 3 --rounds 3193 --proposals 115 --outage 199,391,0,1,197,391,0,2,202,391,2,0,386,946,2,0,391,946,0,2,386,946,2,1,416,1070,2,1",
  },
  {
    lab: "kv",
    bug: "commit-late",
    file: "internal/kv/cluster.go",
    from: "r.commitTo(entry.Idx)",
    to: "r.commitTo(entry.Idx - 1)",
    flags: "--seed 7 --ops 2000 --keys 128 --scenario partition",
  },
];

/** The first step after which a run with a bug differs from the correct run. */
function firstDivergentStep(scenario: Scenario, bug: string): number {
  const [correct, wrong] = [scenario.start(), scenario.start({ bugs: [{ bug, variant: 0 }] })];
  const input = (run: Run): Uint8Array => run.digestInput();
  for (let step = 0; step < correct.steps; step++) {
    correct.step();
    wrong.step();
    if (!areEqual(input(correct), input(wrong))) return step;
  }
  throw new Error(`${bug} does not show in ${scenario.command}`);
}

interface ProcessResult {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a program to completion. A non-zero exit code isn't an error. */
export function run(file: string, words: readonly string[], cwd: string): Promise<ProcessResult> {
  const options = { cwd, env: BUILD_ENVIRONMENT, maxBuffer: 64 * 1024 * 1024 };
  return new Promise((resolve) => {
    const child = execFile(file, words, options, (_, stdout, stderr) => {
      resolve({ status: child.exitCode, stdout, stderr });
    });
  });
}

/**
 * Copies the Go port to `folder`, applies `edit` and builds the lab's program. Returns its path.
 */
export async function buildBroken(
  port: Port,
  lab: Lab,
  folder: string,
  edit: Edit,
): Promise<string> {
  cpSync(folderOf(port), folder, { recursive: true });
  const file = join(folder, edit.file);
  const source = readFileSync(file, "utf8");
  if (source.split(edit.from).length !== 2)
    throw new Error(`${edit.file} must contain ${edit.from} exactly once`);
  writeFileSync(file, source.replace(edit.from, edit.to));
  const words = ["build", "-buildvcs=false", "-o", "build/", `./cmd/${lab.program}`];
  const { status, stderr } = await run("go", words, folder);
  if (status !== 0) throw new Error(`go ${words.join(" ")}: ${stderr}`);
  return join(folder, "build", lab.program);
}

/**
 * The result of `assay bisect` for a program: the first wrong step, and the bugs that explain it.
 */
async function bisect(
  lab: Lab,
  program: string,
  scenario: Scenario,
): Promise<{ readonly after: number | null; readonly bugs: readonly string[] }> {
  const parameters = scenario.query.flatMap(([name, text]) => [
    `--${name.replaceAll("_", "-")}`,
    text,
  ]);
  const words = ["bisect", "--lab", lab.id, "--program", program, "--format", "json"];
  const bin = join(PROJECT_ROOT, "src/cli/start.js");
  const { status, stdout, stderr } = await run(
    process.execPath,
    [bin, ...words, ...parameters],
    PROJECT_ROOT,
  );
  if (status !== 1) throw new Error(`assay bisect exited with ${status}: ${stderr}`);
  const report = (JSON.parse(stdout) as Exam).cases[0]?.report ?? null;
  const findings = report?.diagnosis?.findings ?? [];
  return {
    after: report?.after ?? null,
    bugs: findings.flatMap(({ bug }) => (bug === null ? [] : [bug])),
  };
}

/** Breaks the Go port in each lab, and checks that `assay bisect` finds the right step and bug. */
export async function examineBrokenPorts({ tally, ports }: DeepRun): Promise<void> {
  const go = (await ports()).find(({ name }) => name === "go");
  if (go === undefined) return;
  await inParallel(MUTATIONS, JOBS, async (mutation) => {
    const lab = findLab(mutation.lab);
    const scenario = scenarioOfFlags(lab, mutation.flags);
    const folder = mkdtempSync(join(tmpdir(), "assay-broken-"));
    try {
      const program = await buildBroken(go, lab, folder, mutation);
      const { after, bugs } = await bisect(lab, program, scenario);
      const expectedStep = firstDivergentStep(scenario, mutation.bug);
      const summary = `${lab.step_name} ${after}, ${bugs.join(" or ") || "no bug"}`;
      const isFound = tally.check(
        after === expectedStep && bugs.includes(mutation.bug),
        `${lab.program} with ${mutation.bug} is wrong from ${lab.step_name} ${expectedStep} on; bisected to ${summary}`,
      );
      printRow(`${lab.id} ${isFound ? "found" : "NOT FOUND"}`, [summary]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
}
