import { test } from "vitest";
import { expected } from "../../../src/engine/expected.ts";
import { verify } from "../../../src/engine/verify.ts";
import { scenarioById, scenarioOfFlags } from "../../../src/labs/define.ts";
import { runScenarioSync } from "../../../src/labs/expected.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { renderText } from "../../../src/report/text.ts";
import { temporaryFolder, write } from "../support.ts";
import { buildLog, collectLog } from "./command_logs.ts";
import { expectPinned } from "./pinned.ts";

/** Pins the logs of `assay verify`, the oracle's `details=1` and `assay bugs`. */

const dumpWithBugs = (scenario, ...ids: string[]) =>
  runScenarioSync(scenario, { bugs: ids.map((bug) => ({ bug, variant: 0 })) }).dump();

function collectVerifyLog(mistake: string, dump: Uint8Array, options: string) {
  const cwd = temporaryFolder();
  write(cwd, "dump.bin", dump);
  return collectLog(mistake, `verify dump.bin ${options}`, cwd);
}

async function collectOracleLog(mistake: string, id: string, ...bugs: string[]) {
  const scenario = scenarioById(zab, id);
  const context = { registry: REGISTRY, origin: "http://127.0.0.1:8787" };
  const report = await verify(await expected(scenario), dumpWithBugs(scenario, ...bugs), context);
  return buildLog(mistake, "/verify, details=1", renderText(report, undefined, true));
}

const LONG_RUN = "--seed 42 --nodes 3 --rounds 1000000 --proposals 5";

test("the reports on one dump match verify.txt", async () => {
  await expectPinned("verify", [
    await collectVerifyLog(
      "Counters begin at 0 instead of 1, and the user names no scenario.",
      dumpWithBugs(scenarioById(zab, "A"), "counter-from-zero"),
      "--details",
    ),
    await collectVerifyLog(
      "Heartbeats don't commit, which the course allows.",
      dumpWithBugs(scenarioById(zab, "K02"), "heartbeat-no-commit"),
      "--lab zab --scenario K02 --details",
    ),
    await collectVerifyLog(
      "Counters begin at 0, and new_epoch is one too high.",
      dumpWithBugs(scenarioOfFlags(zab, LONG_RUN), "counter-from-zero", "epoch-plus-two"),
      `--lab zab ${LONG_RUN}`,
    ),
    await collectOracleLog(
      "Counters begin at 0, new_epoch is one too high, and propose() doesn't call try_commit().",
      "D",
      "counter-from-zero",
      "epoch-plus-two",
      "propose-no-try-commit",
    ),
  ]);
});

const BUGS = {
  "quorum-minus-one": "The quorum is one too small.",
  "delay-by-tick": "Delays are drawn by tick, as the course teaches.",
  "shell-variable": "The dump was kept in a shell variable.",
};

test("the descriptions of known bugs match bugs.txt", async () => {
  const logs = [];
  for (const [id, mistake] of Object.entries(BUGS))
    logs.push(await collectLog(mistake, `bugs --lab zab ${id}`));
  await expectPinned("bugs", logs);
});
