import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { detectingScenarios } from "../../src/diagnose/hypotheses/equivalence_classes.ts";
import { instantiateScenario, listedScenarios } from "../../src/labs/define.ts";
import { runScenarioSync, simulate } from "../../src/labs/expected.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import type { Bug } from "../../src/labs/parts/bug.ts";
import { fullOrShort, sample } from "./bench_size.ts";

/**
 * Measures the CPU time of `assay verify`, including startup, until its first line and in total. It
 * verifies each published scenario's dump with one damaged byte, and one dump per known bug.
 */

/**
 * A module preloaded into the command. It writes the CPU seconds at the first output and at exit to
 * file descriptor 3.
 */
const TIMING_HOOK = `
  import { writeSync } from "node:fs";
  const write = process.stdout.write;
  const seconds = () => { const { user, system } = process.cpuUsage(); return (user + system) / 1e6; };
  let first = null;
  process.stdout.write = function (...words) {
    first ??= seconds();
    return write.apply(this, words);
  };
  process.on("exit", () => writeSync(3, JSON.stringify({ first, end: seconds() })));
`;

interface Seconds {
  readonly first: number;
  readonly end: number;
}

const ROOT = join(import.meta.dirname, "../..");

/**
 * The CPU seconds for verifying a dump. Takes the lowest of several runs, in case the machine is
 * busy.
 */
function secondsOf({ lab, listed }: Scenario, dump: Uint8Array, runs: number): Seconds {
  const folder = mkdtempSync(join(tmpdir(), "assay-bench-"));
  const file = join(folder, "dump.bin");
  writeFileSync(file, dump);
  const hookUrl = `data:text/javascript,${encodeURIComponent(TIMING_HOOK)}`;
  const words = ["verify", "--lab", lab.id, "--scenario", listed?.id ?? "", file];
  const figures = Array.from({ length: runs }, (): Seconds => {
    const { output, status } = spawnSync(join(ROOT, "bin/assay"), words, {
      env: { ...process.env, NODE_OPTIONS: `--import=${hookUrl}` },
      stdio: ["ignore", "pipe", "inherit", "pipe"],
      encoding: "utf8",
    });
    if (status !== 1) throw new Error(`assay ${words.join(" ")} ended with ${status}`);
    return JSON.parse(output[3] ?? "");
  });
  rmSync(folder, { recursive: true });
  return {
    first: Math.min(...figures.map(({ first }) => first)),
    end: Math.min(...figures.map(({ end }) => end)),
  };
}

function row(what: string, { first, end }: Seconds): void {
  console.log(`${what.padEnd(44)}${first.toFixed(2).padStart(10)}${end.toFixed(2).padStart(10)}`);
}

function damagedDump(scenario: Scenario): Uint8Array {
  const dump = Uint8Array.from(simulate(scenario));
  const at = dump.length >> 1;
  dump[at] = (dump[at] as number) ^ 1;
  return dump;
}

function dumpWith({ id, kind }: Bug, scenario: Scenario): Uint8Array {
  const variant = { bug: id, variant: 0 };
  return kind === "protocol"
    ? runScenarioSync(scenario, { bugs: [variant] }).dump()
    : runScenarioSync(scenario).dump(variant);
}

/** The first scenario that reveals the bug, with the wrong dump; null if none does. */
function firstFailingCase(lab: Lab, bug: Bug): { scenario: Scenario; dump: Uint8Array } | null {
  const listed = listedScenarios(lab).find(({ id }) => detectingScenarios(lab, bug).includes(id));
  if (listed === undefined) return null;
  const scenario = instantiateScenario(lab, listed);
  return { scenario, dump: dumpWith(bug, scenario) };
}

export function benchVerify(): void {
  // Warm up: the first run after a source edit rebuilds the command, which shouldn't be measured.
  spawnSync(join(ROOT, "bin/assay"), ["--version"]);
  console.log(`${"CPU seconds of assay verify".padEnd(44)}first line       end`);
  for (const lab of sample(LABS)) {
    for (const listed of sample(lab.scenarios)) {
      const scenario = instantiateScenario(lab, listed);
      row(
        `${lab.id}/${listed.id}, one damaged byte`,
        secondsOf(scenario, damagedDump(scenario), fullOrShort(3, 1)),
      );
    }
  }
  for (const lab of sample(LABS)) {
    const figures = sample(lab.bugs).flatMap((bug) => {
      const failing = firstFailingCase(lab, bug);
      if (failing === null) return [];
      const what = `${lab.id}/${failing.scenario.listed?.id}, ${bug.id}`;
      return [{ what, seconds: secondsOf(failing.scenario, failing.dump, 1) }];
    });
    figures.sort((a, b) => a.seconds.end - b.seconds.end);
    const [median, slowest] = [figures[figures.length >> 1], figures.at(-1)];
    if (median === undefined || slowest === undefined) continue;
    row(`${lab.id}: ${figures.length} known bugs, the median`, median.seconds);
    row(slowest.what, slowest.seconds);
  }
}
