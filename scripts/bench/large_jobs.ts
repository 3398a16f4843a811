import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { serveLabFolders } from "../../src/cli/lab_folder/open_folder.ts";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { runJob } from "../exam/curl_job.ts";
import { deployedSettings } from "../support/deployment.ts";
import { fullOrShort } from "./bench_size.ts";
import { median } from "./median.ts";
import { type Post, startMeteringProxy } from "./metering_proxy.ts";
import { type MeteredWorker, startMeteredOracle } from "./workerd_cpu.ts";

const INPUTS = fullOrShort(70, 1);
const HASHES = fullOrShort(300, 3);
const ROUNDS = fullOrShort(41, 1);
const SUITE = fullOrShort("thorough", "published");
const HASHER = 'p() { [ $# = 1 ] || exit 2; printf %064d "$1"; }; p';

/**
 * Measures how a passing job's posted bytes and the Worker's CPU time grow with the number of
 * cases. `program` must pass `lab`.
 */
export async function benchLargeJobs(lab: Lab, program: string): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "assay-bench-"));
  const [few, many] = [writeInputLab(folder, INPUTS), writeInputLab(folder, 10 * INPUTS)];
  const labs = await serveLabFolders([few, many, recordHashLab(folder)]);
  const oracle = await startMeteredOracle({ ...deployedSettings(), labs });
  const { server, url, posts } = await startMeteringProxy(oracle);
  const postsOf = async (id: string, command: string, suite = "published"): Promise<Post[]> => {
    const { code, log } = await runJob(url, { id }, folder, command, suite);
    if (code !== 0) throw new Error(`the job for ${id} ended with ${code}:\n${log}`);
    return posts.splice(0);
  };
  const bytesOf = async (path: string): Promise<number> =>
    (await postsOf(basename(path), "seq 1200 >&2; cat")).reduce(
      (sum, { body }) => sum + body.length,
      0,
    );
  try {
    const [small, large] = [await bytesOf(few), await bytesOf(many)];
    console.log(
      `  ${10 * INPUTS} inputs with logs: ${large} bytes posted, ${(large / small).toFixed(1)} times those of ${INPUTS} (goal: at most 12)`,
    );
    const last = [await postsOf(lab.id, program, SUITE), await postsOf("hashes", HASHER)];
    const [suite = 0, hashes = 0] = await cpuOf(
      oracle,
      last.flatMap((all) => all.slice(-1)),
    );
    console.log(
      `  a passing post of ${HASHES} hashes: ${hashes.toFixed(1)} ms of CPU, ${(hashes / suite).toFixed(2)} times that of ${SUITE} (goal: at most 1.5)`,
    );
  } finally {
    server.close();
    await oracle.stop();
    rmSync(folder, { recursive: true });
  }
}

/** The median CPU time of each post. The posts are resent in interleaved rounds. */
async function cpuOf(oracle: MeteredWorker, posts: readonly Post[]): Promise<number[]> {
  const measured = posts.map((post) => ({ post, times: [] as number[] }));
  for (let round = 0; round < ROUNDS; round++) {
    for (const { post, times } of measured) {
      const before = oracle.cpu().own;
      await (await fetch(post.url, post)).text();
      times.push(oracle.cpu().own - before);
    }
  }
  return measured.map(({ times }) => median(times));
}

/**
 * Writes a lab whose outputs differ only in ignored field order, which forces a full comparison.
 */
function writeInputLab(parent: string, count: number): string {
  const lab = join(parent, `inputs${count}`);
  mkdirSync(lab);
  writeFileSync(
    join(lab, "lab.yaml"),
    "assay: 1\ninput: c*.in\nexpected: c*.json\nignore: member order\n",
  );
  const text = "x".repeat(150);
  for (let n = 0; n < count; n++) {
    writeFileSync(join(lab, `c${n}.in`), JSON.stringify({ text, n }));
    writeFileSync(join(lab, `c${n}.json`), JSON.stringify({ n, text }));
  }
  return lab;
}

function recordHashLab(parent: string): string {
  const lab = join(parent, "hashes");
  mkdirSync(lab);
  writeFileSync(join(lab, "lab.yaml"), "assay: 1\noutput: hash\n");
  writeFileSync(
    join(lab, "cases.tsv"),
    Array.from({ length: HASHES }, (_, n) => `${n}\tc${n}\n`).join(""),
  );
  execFileSync(join(PROJECT_ROOT, "bin/assay"), ["record", "--lab", lab, "--program", HASHER]);
  return lab;
}
