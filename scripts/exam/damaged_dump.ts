import { shellWord } from "../../src/base/text/shell_word.ts";
import { RemoteChecker } from "../../src/cli/oracles/remote_checker.ts";
import { runProgram } from "../../src/cli/program/program.ts";
import { scenarioById } from "../../src/labs/define.ts";
import type { Draws } from "../../src/labs/kernel/draws.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { type Port, programOf } from "./ports.ts";
import type { Tally } from "./tally.ts";

/** The scenario used in the README's examples. */
const SCENARIO = "A";
const RUN_SETTINGS = { timeoutMilliseconds: 60_000, required: [], without: [] };

/** A correct dump with one bit flipped. */
export interface DamagedDump {
  readonly lab: Lab;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

/**
 * Sends a port's dump to the oracle, then again with one bit flipped. The oracle must accept the
 * first and find the wrong byte in the second. Returns the second, or null if the first was already
 * wrong.
 */
export async function examineDamage(
  tally: Tally,
  draws: Draws,
  origin: string,
  lab: Lab,
  port: Port,
): Promise<DamagedDump | null> {
  const checker = new RemoteChecker(origin);
  const scenario = scenarioById(lab, SCENARIO);
  const program = shellWord(programOf(port, lab.program));
  const output = await runProgram({ ...RUN_SETTINGS, program }, `${scenario.flags} --dump`);
  const bytes = Uint8Array.from(output.kind === "output" ? output.stdout : []);
  const { verdict } = await checker.verify(scenario, bytes, { until: "place" });
  const command = `${program} ${scenario.flags} --dump`;
  if (!tally.check(verdict === "match", `${command}: ${verdict}`)) return null;

  const offset = draws.below(bytes.length);
  bytes[offset] = (bytes[offset] as number) ^ 1;
  const { first_divergence: divergence } = await checker.verify(scenario, bytes, {
    until: "place",
  });
  const place = divergence === null ? "nothing" : `byte ${divergence.offset}, ${divergence.field}`;
  const summary = `byte ${offset} changed, and the oracle reports ${place}`;
  tally.check(divergence?.offset === offset, `${command}: ${summary}`);
  console.log(`${port.name} ${lab.program}: ${summary}`);
  return { lab, bytes };
}

/**
 * Prints the text report that curl would get. It must mark the wrong byte, and quote the runbook.
 */
export async function showReport(tally: Tally, origin: string, dump: DamagedDump): Promise<void> {
  const path = `/v1/labs/${dump.lab.id}/verify?scenario=${SCENARIO}&format=text`;
  const response = await fetch(origin + path, { method: "POST", body: dump.bytes });
  const report = await response.text();
  console.log(`\nThe oracle's report on the first of them:\n\n${report.trimEnd()}`);
  const isComplete = /^ +\^\^/m.test(report) && /^ +runbook /m.test(report);
  tally.check(isComplete, "the report on a damaged dump lacks its bytes or its runbook row");
}
