import { shellWord } from "../../src/base/text/shell_word.ts";
import { describeLogs } from "../../src/exam/cross/cross_messages.ts";
import { examSchema } from "../../src/exam/exam.ts";
import { findLab } from "../../src/labs/index.ts";
import { block } from "../../src/report/text_parts/block.ts";
import { buildEdited } from "../planted/edited_port.ts";
import { asKind } from "./program_kinds.ts";
import { runAssay } from "./run_assay.ts";
import { formatScore, printPlanted, printRow } from "./table.ts";
import type { Tally } from "./tally.ts";

/**
 * Tests --cross on ports that, like those based on the course, share a rule that differs from
 * Assay's: a heartbeat every 40 ticks.
 */

const LAB = findLab("zab");
const HEARTBEATS = [
  ["rust", "src/zab/node.rs", "HEARTBEAT_INTERVAL: Tick = "],
  ["go", "internal/zab/node.go", "heartbeatInterval  = "],
  ["cpp", "src/zab/node.cpp", "heartbeat_interval = "],
] as const;

/**
 * The three ports must agree on hashes alone. If the Go port waits 45 ticks instead, the exam must
 * report that port, a tick and a line of its event log.
 */
export async function examineSharedRule(tally: Tally): Promise<void> {
  try {
    const changed = await Promise.all(
      HEARTBEATS.map((heartbeat) => buildWithHeartbeat(heartbeat, 40)),
    );
    const { cases, totals, log } = crossExam(
      changed.map((program) => asKind(LAB, shellWord(program), "hash")),
    );
    const unlike = cases.filter(({ cross }) => cross?.baseline?.agreeing.length === 0).length;
    tally.check(totals.passed === cases.length && unlike > 0, `ports that share a rule:\n${log}`);
    printRow("they agree", [
      formatScore(totals.passed, cases.length),
      `${unlike} of those hashes aren't Assay's`,
    ]);

    const mixed = changed.with(1, await buildWithHeartbeat(HEARTBEATS[1], 45));
    const odd = crossExam(
      mixed.map((program) => shellWord(program)),
      "--without=dump,digests",
    );
    const { splits: [split] = [], logs: [logs] = [] } = odd.cross ?? {};
    const isFound = split?.difference.name === "go" && split.step !== null && !!logs?.line;
    tally.check(isFound, `one port that differs:\n${odd.log}`);
    printPlanted(
      "go zabctl, with a heartbeat every 45 ticks",
      isFound ? `it diverges from the others in tick ${split.step}` : null,
    );
    for (const line of logs ? block("", ...describeLogs(logs)).lines : []) console.log(`  ${line}`);
  } catch (error) {
    tally.check(false, `ports that share a rule: ${(error as Error).message}`);
  }
}

function buildWithHeartbeat([port, file, text]: (typeof HEARTBEATS)[number], ticks: number) {
  return buildEdited(LAB, port, file, { [`${text}50`]: `${text}${ticks}` });
}

function crossExam(programs: readonly string[], ...options: readonly string[]) {
  const { json, log } = runAssay(
    ...["exam", "--cross", `--lab=${LAB.id}`, "--suite=auto", "--names=rust,go,cpp"],
    ...programs.map((program) => `--program=${program}`),
    ...options,
  );
  return { ...examSchema.parse(json), log };
}
