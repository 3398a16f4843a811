import { scenarioById } from "../../src/labs/define.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { formOf } from "../worst/two_files.ts";
import { fullOrShort } from "./bench_size.ts";
import { median } from "./median.ts";
import { CAN_MEASURE_CPU, type MeteredWorker, startMeteredOracle } from "./workerd_cpu.ts";
import { wrongDumps } from "./wrong_dumps.ts";

/**
 * Simulates the load of many CI jobs on one oracle. Each concurrency level gets the same requests,
 * so the rates are comparable.
 */

const CLIENTS = [1, 8, 128];
/** Large enough that most requests come after the initial burst, when all clients start at once. */
const REQUESTS = fullOrShort(1_360, 34);
/** The number of unmeasured requests that compile the code and fill the caches. */
const WARM_UP = fullOrShort(136, 1);

interface RequestKind {
  readonly name: string;
  /** How many of the requests are of this kind, relative to the others. */
  readonly share: number;
  /** Whether its median latency is shown. */
  readonly isCheap?: true;
  /** `serial` is unique per request, so that a response can't come from a cache. */
  request(serial: number): readonly [path: string, body?: BodyInit];
}

async function kindsOf(url: string): Promise<RequestKind[]> {
  const lab = "/v1/labs/zab";
  const dump = await (await fetch(`${url}${lab}/expected?scenario=F&format=dump`)).bytes();
  const digests = await (await fetch(`${url}${lab}/digests?scenario=A&format=text`)).text();
  const wrongDigests = digests.replace(/[0-9a-f]{64}\n$/, `${"0".repeat(64)}\n`);
  const changed = (serial: number) =>
    dump.map((byte, at) => (at === 50 + (serial % 800) ? ~byte : byte));
  const buggy = await wrongDumps(scenarioById(zab, "F"), "known bug");
  const rows = Array.from({ length: 2_000 }, (_, id) => ({ id, height: id % 300 }));
  const expected = JSON.stringify(rows);
  const actual = JSON.stringify(rows.with(1_500, { id: 1_500, height: 7 }));
  const own = "nodes=3&rounds=1000&proposals=5";
  return [
    {
      name: "published hash",
      share: 8,
      isCheap: true,
      request: () => [`${lab}/expected?scenario=B&format=text`],
    },
    {
      name: "own hash",
      share: 4,
      isCheap: true,
      request: (serial) => [`${lab}/expected?seed=${serial}&${own}&format=text`],
    },
    {
      name: "correct dump",
      share: 8,
      isCheap: true,
      request: () => [`${lab}/verify?scenario=F`, dump],
    },
    {
      name: "known bug",
      share: 3,
      isCheap: true,
      request: (serial) => [
        `${lab}/verify?scenario=F&fail=0`,
        Uint8Array.from(buggy[serial % buggy.length] ?? []),
      ],
    },
    {
      name: "wrong dump",
      share: 4,
      request: (serial) => [`${lab}/verify?scenario=F&fail=0`, changed(serial)],
    },
    { name: "digests", share: 2, request: () => [`${lab}/digests?scenario=A&format=text`] },
    {
      name: "wrong digests",
      share: 1,
      request: () => [`${lab}/digests/verify?scenario=A&fail=0`, wrongDigests],
    },
    { name: "diff", share: 4, request: () => ["/v1/diff?fail=0", formOf({ expected, actual })] },
  ];
}

/** Times are in milliseconds. */
interface LoadResult {
  readonly elapsed: number;
  /** The time in which the Worker neither ran nor waited for a core. */
  readonly idle: number;
  readonly responses: readonly { kind: RequestKind; latency: number }[];
}

let serial = 0;

async function measure(
  oracle: MeteredWorker,
  kinds: readonly RequestKind[],
  clients: number,
  requests: number,
): Promise<LoadResult> {
  const deck = kinds.flatMap((kind) => Array<RequestKind>(kind.share).fill(kind));
  const responses: { kind: RequestKind; latency: number }[] = [];
  let sent = 0;
  const client = async (): Promise<void> => {
    while (sent < requests) {
      // Stepping by 7, which is coprime to the deck's length, mixes the kinds.
      const kind = deck[(7 * sent++) % deck.length] as RequestKind;
      const [path, body] = kind.request(serial++);
      const start = performance.now();
      const response = await fetch(
        oracle.url + path,
        body === undefined ? {} : { method: "POST", body },
      );
      const text = await response.text();
      if (!response.ok) throw new Error(`${kind.name}: ${response.status} ${text}`);
      responses.push({ kind, latency: performance.now() - start });
    }
  };
  const busy = (): number => oracle.cpu().own + oracle.delayed();
  const [start, busyBefore] = [performance.now(), busy()];
  await Promise.all(Array.from({ length: clients }, client));
  const elapsed = performance.now() - start;
  return { elapsed, idle: Math.max(0, elapsed - (busy() - busyBefore)), responses };
}

function medianOf(kind: RequestKind, { responses }: LoadResult): number {
  const latencies = responses
    .filter((response) => response.kind === kind)
    .map(({ latency }) => latency);
  return median(latencies);
}

function print(cells: readonly string[]): void {
  console.log(cells.map((cell) => cell.padStart(16)).join(""));
}

/** Prints a row for each number of clients: the rate, and the median latency of the cheap kinds. */
export async function benchLoad(): Promise<void> {
  if (!CAN_MEASURE_CPU) {
    console.log("mixed load: not measured, this system doesn't count the CPU time of threads");
    return;
  }
  const oracle = await startMeteredOracle({});
  try {
    const kinds = await kindsOf(oracle.url);
    const cheap = kinds.filter(({ isCheap }) => isCheap);
    await measure(oracle, kinds, 1, WARM_UP);
    print([
      "clients at once",
      "requests/s",
      "of one client",
      "idle",
      ...cheap.map(({ name }) => name),
    ]);
    let singleClientMs: number | undefined;
    for (const clients of CLIENTS) {
      const measured = await measure(oracle, kinds, clients, REQUESTS);
      const { elapsed, idle } = measured;
      singleClientMs ??= elapsed;
      print([
        String(clients),
        ((1_000 * REQUESTS) / elapsed).toFixed(0),
        (singleClientMs / elapsed).toFixed(2),
        `${((100 * idle) / elapsed).toFixed(0)} %`,
        ...cheap.map((kind) => `${medianOf(kind, measured).toFixed(0)} ms`),
      ]);
    }
  } finally {
    await oracle.stop();
  }
}
