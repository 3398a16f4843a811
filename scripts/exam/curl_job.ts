import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { suiteCases } from "../../src/cli/examiner/cases.ts";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { findLab, LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { buildBroken, type Edit } from "./broken_ports.ts";
import { type Port, programOf } from "./ports.ts";
import { asKind } from "./program_kinds.ts";
import { formatScore, printPlanted, printRow } from "./table.ts";
import type { Tally } from "./tally.ts";

const JOB = join(PROJECT_ROOT, "conformance/examples/post_dumps.sh");
const SUITE = "thorough";
const TIMEOUT_MILLISECONDS = 180_000;

/**
 * The leader's Commit carries the previous zxid. This isn't a known bug, so the log must report the
 * field and the rule instead.
 */
const STALE_COMMIT: Edit = {
  file: "internal/zab/node.go",
  from: "\t\tn.lastCommitted = z\n\t\tn.broadcast(Commit{l.newEpoch, z})\n",
  to: "\t\tn.broadcast(Commit{l.newEpoch, n.lastCommitted})\n\t\tn.lastCommitted = z\n",
};
const FIRST_DIVERGENCE = "nodes[0].last_committed.counter is 13, expected 14";
const RULE = '"Ack{z}": try_commit';

/**
 * heal() replays the log only to the first partitioned follower. The next proposal repairs the
 * other one, so only --stop heal reveals the bug.
 */
const FIRST_FOLLOWER_ONLY: Edit = {
  file: "internal/kv/cluster.go",
  from: "id != leaderID {\n\t\t\tr.truncateAndReplay(leader.log, leader.commitIndex)\n",
  to: "id != leaderID {\n\t\t\tr.truncateAndReplay(leader.log, leader.commitIndex)\n\t\t\tbreak\n",
};
const NOT_CONVERGED = "Replica 4 hasn't converged after heal()";

interface JobResult {
  readonly code: number | null;
  readonly log: string;
}

/** Runs the curl job. `program` is a command in `cwd`. */
export function runJob(
  origin: string,
  lab: Pick<Lab, "id">,
  cwd: string,
  program: string,
  suite = SUITE,
  timeout = TIMEOUT_MILLISECONDS,
): Promise<JobResult> {
  const env = { ...process.env, ORACLE: origin, LAB: lab.id, SUITE: suite, PROGRAM: program };
  const options = { cwd, env, timeout };
  return new Promise((resolve) => {
    const child = execFile("bash", [JOB], options, (_, stdout, stderr) => {
      resolve({ code: child.exitCode, log: stdout + stderr });
    });
  });
}

/** Checks that the job passes a port on every case of a suite. */
export async function checkJob(
  tally: Tally,
  origin: string,
  lab: Lab,
  port: Port,
  suite = SUITE,
): Promise<boolean> {
  const program = programOf(port, lab.program);
  const { code, log } = await runJob(origin, lab, dirname(program), `./${lab.program}`, suite);
  const passed = Number(/^(\d+) passed, 0 failed/m.exec(log)?.[1]);
  return tally.check(
    code === 0 && passed === suiteCases(lab, suite).length,
    `the curl job with ${program} exited with ${code}:\n${log}`,
  );
}

async function examineWrongPort(tally: Tally, origin: string, go: Port): Promise<void> {
  const lab = findLab("zab");
  const folder = mkdtempSync(join(tmpdir(), "assay-broken-"));
  try {
    const program = await buildBroken(go, lab, folder, STALE_COMMIT);
    const { code, log } = await runJob(origin, lab, dirname(program), `./${lab.program}`);
    const isFound = tally.check(
      code === 1 && log.includes(FIRST_DIVERGENCE) && log.includes(RULE),
      `the curl job with a wrong port exited with ${code}; expected 1, "${FIRST_DIVERGENCE}" and ${RULE}:\n${log}`,
    );
    printPlanted("go zabctl", isFound ? FIRST_DIVERGENCE : null);
    await examineHashOnly(tally, origin, lab, program);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Checks that the job finds the wrong tick from hashes and the published flags alone. */
async function examineHashOnly(
  tally: Tally,
  origin: string,
  lab: Lab,
  program: string,
): Promise<void> {
  const command = asKind(lab, `./${lab.program}`, "hash");
  const { code, log } = await runJob(origin, lab, dirname(program), command, "auto");
  const [, tick] = /^wrong +After (tick \d+, .*last_committed.*expected \d+)/m.exec(log) ?? [];
  const isFound = tally.check(
    code === 1 && tick !== undefined && /^ +passes .*\n +fails /m.test(log),
    `the curl job with only the hash exited with ${code}; expected 1, a wrong tick and its two commands:\n${log}`,
  );
  printPlanted("go zabctl with only its hash", isFound ? `after ${tick}` : null);
}

/**
 * Checks that the job finds the follower that heal() missed, using only hashes, --replica and
 * --stop.
 */
async function examineWrongHeal(tally: Tally, origin: string, go: Port): Promise<void> {
  const lab = findLab("kv");
  const folder = mkdtempSync(join(tmpdir(), "assay-broken-"));
  try {
    const program = await buildBroken(go, lab, folder, FIRST_FOLLOWER_ONLY);
    const command = asKind(lab, `./${lab.program}`, "hash", ["--replica", "--stop"]);
    const { code, log } = await runJob(origin, lab, dirname(program), command, "auto");
    const isFound = tally.check(
      code === 1 && log.includes(NOT_CONVERGED),
      `the curl job with a wrong heal() exited with ${code}; expected 1 and "${NOT_CONVERGED}":\n${log}`,
    );
    printPlanted("go kvctl with only its hash", isFound ? NOT_CONVERGED : null);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The job must pass every port in every lab, and find the bugs that are planted in the Go port. */
export async function examineCurlJob(
  tally: Tally,
  origin: string,
  ports: readonly Port[],
): Promise<void> {
  for (const lab of LABS) {
    const results = await Promise.all(ports.map((port) => checkJob(tally, origin, lab, port)));
    printRow(
      `${lab.id} ${SUITE}`,
      results.map((hasPassed) => formatScore(Number(hasPassed), 1)),
    );
  }
  const go = ports.find(({ name }) => name === "go");
  if (go === undefined) return;
  await examineWrongPort(tally, origin, go);
  await examineWrongHeal(tally, origin, go);
}
