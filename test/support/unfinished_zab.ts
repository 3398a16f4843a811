import { readDumpObject } from "../../src/dumps/layout/read_dump.ts";
import { simulate } from "../../src/labs/expected.ts";

const u32s = (...values: number[]) => Buffer.from(Uint32Array.from(values).buffer);

/**
 * Writes the dump of a ZAB whose leader and other nodes have completed this many stages. It encodes
 * the dump itself, as a simple twin of staged_dumps.ts.
 */
export function unfinishedDump(scenario, leader: number, followers: number): Uint8Array {
  const { nodes } = readDumpObject(scenario.lab.layout, simulate(scenario));
  const parts = nodes.flatMap((node) => {
    const reached = node.role === 2 ? leader : followers;
    const from = (stage: number, ...values: number[]) =>
      values.map((value) => (reached >= stage ? value : 0));
    const history = reached >= 4 ? node.history : [];
    return [
      u32s(node.id),
      Buffer.from(from(1, node.role)),
      u32s(...from(3, node.current_epoch), ...from(2, node.accepted_epoch)),
      u32s(...from(4, node.last_zxid.epoch, node.last_zxid.counter)),
      u32s(...from(5, node.last_committed.epoch, node.last_committed.counter), history.length),
      ...history.flatMap(({ zxid, payload }) => [
        u32s(zxid.epoch, zxid.counter, payload.length),
        Buffer.from(payload),
      ]),
    ];
  });
  return new Uint8Array(Buffer.concat([Buffer.from("DSEZAB01"), u32s(nodes.length), ...parts]));
}
