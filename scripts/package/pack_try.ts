/**
 * `node scripts/package/pack_try.ts` tests the package from installation to the first verdict. It
 * packs Assay, installs the tarball in an empty folder without a network, and examines a program,
 * with this Node and with Node 22. Node 22 comes from the npm package `node`, which needs a
 * network; if it can't be installed, that counts as a failure. The program is a port if one is
 * built, otherwise the package's own.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { PORTS, programOf } from "../exam/ports.ts";
import { install, installNode, pack } from "./packed.ts";

const OLDER_NODE_VERSION = 22;

let failures = 0;
const base = mkdtempSync(join(tmpdir(), "assay-try-"));
try {
  const [tarball, packing] = timed(pack);
  console.log(`packed: ${Math.ceil(statSync(tarball).size / 1024)} KiB in ${packing}`);
  for (const node of [process.execPath, installOlderNode()])
    if (node !== null) tryWith(node, tarball);
} finally {
  rmSync(base, { recursive: true });
}
process.exitCode = failures > 0 ? 1 : 0;

function timed<T>(work: () => T): [T, string] {
  const start = performance.now();
  const result = work();
  return [result, `${((performance.now() - start) / 1000).toFixed(1)} s`];
}

function tryWith(node: string, tarball: string): void {
  const version = execFileSync(node, ["--version"], { encoding: "utf8" }).trim();
  const start = performance.now();
  const [folder, installing] = timed(() => install(tarball, base, node));
  const bin = join(folder, "node_modules/.bin");
  const PATH = [bin, dirname(node), process.env["PATH"] ?? ""].join(delimiter);
  for (const [index, lab] of LABS.entries()) {
    const program = programUnderExam(lab);
    const args = ["--offline", "assay", "exam", "--lab", lab.id, "--program", program];
    const [{ status, stdout, stderr }, examining] = timed(() =>
      spawnSync("npx", args, { cwd: folder, encoding: "utf8", env: { ...process.env, PATH } }),
    );
    if (status !== 0) {
      failures++;
      console.log(`FAILED: Node ${version}, ${lab.id} exited with ${status}\n${stdout}${stderr}`);
    }
    const verdict = stdout.trimEnd().split("\n").at(-1);
    console.log(`Node ${version}, ${lab.id}: ${verdict} in ${examining} (${program})`);
    if (index > 0) continue;
    const all = ((performance.now() - start) / 1000).toFixed(1);
    console.log(`  from nothing to the first verdict: ${all} s, ${installing} of them to install`);
  }
}

/** Picks a built port if there is one, otherwise the package's own bug-free program. */
function programUnderExam(lab: Lab): string {
  const built = PORTS.map((port) => programOf(port, lab.program));
  return built.find((path) => existsSync(path)) ?? `assay mutant ${lab.id} none`;
}

/** Installs an earlier version of Node from the registry; null if that fails. */
function installOlderNode(): string | null {
  try {
    const node = installNode(OLDER_NODE_VERSION, base);
    execFileSync(node, ["--version"]);
    return node;
  } catch (error) {
    failures++;
    console.log(
      `FAILED: Node ${OLDER_NODE_VERSION} can't be installed from the registry: ${error}`,
    );
    return null;
  }
}
