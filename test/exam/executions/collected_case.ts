import { sha256Hex } from "../../../src/base/sha256.ts";
import { OutputCollector } from "../../../src/exam/executions/execution_plan.ts";
import {
  checkDigestList,
  readDigestList,
  readHash,
  readState,
} from "../../../src/exam/executions/read_outputs.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { bytesOf, DUMP, exited, OTHER_HASH, printed } from "./executions.ts";

/** Collects a case from a fake program, which is correct except for the executions given. */

export const DUMP_HASH = await sha256Hex(bytesOf(DUMP));
export const OTHER_DUMP = `${DUMP}!`;

const CORRECT = {
  hash: printed(DUMP_HASH),
  dump: printed(DUMP),
  digests: printed("0 a\n1 b\n"),
  unknown: exited(2),
  bare: printed(OTHER_HASH),
  "bare-dump": printed(OTHER_DUMP),
  "bare-unknown": exited(2),
};

export const BARE_FLAGS = "--seed 1 --ops 9 --keys 2 --scenario partition";

function builtInCase(flags: string) {
  const scenario = scenarioOfFlags(kv, flags);
  return { flags, scenario, required: "either", outputs: ["hash", "dump", "digests"] };
}

export const BUILT_IN = builtInCase(BARE_FLAGS);
export const WITH_FLAGS = builtInCase(`${BARE_FLAGS} --cut 1 --replica 1`);
export const CUSTOM = { flags: "--n 1", required: "dump", outputs: ["dump", "digests"] };
export const CUSTOM_EITHER = { ...CUSTOM, required: "either", outputs: BUILT_IN.outputs };

async function readOutput({ scenario, required }, name: string, execution) {
  if (name === "digests") {
    const { output, list } = await readDigestList(execution);
    return list ? checkDigestList({ first: 0, words: ["a", "b"] }, list) : output;
  }
  const output = await (scenario && name === "hash"
    ? readHash(execution, scenario)
    : readState(execution, name, scenario !== undefined || required === "either"));
  return output.kind === "given" ? { ...output, isExpected: output.sha256 === DUMP_HASH } : output;
}

/** An execution of null isn't available, and one with an `output` needs no reading. */
export async function collect(testCase, changes = {}, collector = new OutputCollector()) {
  const program = { ...CORRECT, ...changes };
  const { outputs, executions } = await collector.collect(testCase, async ({ name, output }) => {
    const execution = program[name in program ? name : output];
    if (execution === null || output === null) return execution && { execution };
    return {
      execution,
      output: execution.output ?? (await readOutput(testCase, output, execution)),
    };
  });
  return { outputs, ran: Object.keys(executions).join(" ") };
}
