import { startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { workerdPids } from "../bench/workerd_process.ts";
import { serveLargeLab } from "./large_lab.ts";
import type { RequestRow } from "./row.ts";

const HEALTH_TIMEOUT_MS = 2_000;

interface StartedOracle {
  readonly origin: string;
  readonly pid: number;
  stop(): Promise<void>;
}

/** A running oracle that the next stateless row may reuse. */
let cached: StartedOracle | null = null;

async function startWarmOracle(): Promise<StartedOracle> {
  const before = new Set(workerdPids());
  const { url: origin, stop } = await startOracle({ hasPage: false, labs: await serveLargeLab() });
  const pid = workerdPids().find((candidate) => !before.has(candidate));
  if (pid === undefined) throw new Error("no workerd was started");
  for (let i = 0; i < 20; i++) await (await fetch(`${origin}/healthz`)).arrayBuffer();
  await (await fetch(`${origin}/v1/labs/zab/expected?scenario=A`)).arrayBuffer();
  return { origin, pid, stop };
}

/**
 * Calls `use` with an oracle. Reuses a running oracle if these rows and the earlier ones leave
 * nothing in its memory.
 */
export async function withOracle<T>(
  rows: readonly RequestRow[],
  use: (oracle: StartedOracle) => Promise<T>,
): Promise<T> {
  const isStateless = rows.every((row) => row.isStateless);
  if (!isStateless) await stopCachedOracle();
  const oracle = cached ?? (await startWarmOracle());
  cached = null;
  try {
    const result = await use(oracle);
    if (isStateless && (await isResponsive(oracle))) cached = oracle;
    return result;
  } finally {
    if (cached === null) await oracle.stop();
  }
}

/** Whether the oracle responds. It may still be busy with a request whose client has given up. */
function isResponsive({ origin }: StartedOracle): Promise<boolean> {
  return fetch(`${origin}/healthz`, { signal: AbortSignal.timeout(HEALTH_TIMEOUT_MS) }).then(
    async (response) => (await response.arrayBuffer()).byteLength > 0,
    () => false,
  );
}

export async function stopCachedOracle(): Promise<void> {
  await cached?.stop();
  cached = null;
}
