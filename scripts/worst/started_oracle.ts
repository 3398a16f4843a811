import { startOracle } from "../../src/cli/oracles/local_oracle.ts";
import type { RequestRow } from "./row.ts";
import { workerdPids } from "./workerd_process.ts";

const HEALTH_TIMEOUT_MS = 2_000;

interface StartedOracle {
  readonly origin: string;
  readonly inspector: URL | null;
  readonly pid: number;
  stop(): Promise<void>;
}

/** Oracles that can be used again, by whether they are inspected. */
const cached = new Map<boolean, StartedOracle>();

async function startWarmOracle(isInspected: boolean): Promise<StartedOracle> {
  const before = new Set(workerdPids());
  const { url: origin, inspector, stop } = await startOracle({ hasPage: false, isInspected });
  const pid = workerdPids().find((one) => !before.has(one));
  if (pid === undefined) throw new Error("no workerd was started");
  for (let i = 0; i < 20; i++) await (await fetch(`${origin}/healthz`)).arrayBuffer();
  await (await fetch(`${origin}/v1/labs/zab/expected?scenario=A`)).arrayBuffer();
  return { origin, inspector, pid, stop };
}

/** Calls `use` with an oracle. Reuses a running oracle if these rows and the earlier ones leave nothing in its memory. */
export async function withOracle<T>(
  isInspected: boolean,
  rows: readonly RequestRow[],
  use: (oracle: StartedOracle) => Promise<T>,
): Promise<T> {
  const isStateless = rows.every((row) => row.isStateless);
  if (!isStateless) await stopCachedOracles();
  const oracle = cached.get(isInspected) ?? (await startWarmOracle(isInspected));
  cached.delete(isInspected);
  try {
    const found = await use(oracle);
    if (isStateless && (await isResponsive(oracle))) cached.set(isInspected, oracle);
    return found;
  } finally {
    if (!cached.has(isInspected)) await oracle.stop();
  }
}

/** Whether the oracle responds. It may still be busy with a request whose client has given up. */
function isResponsive({ origin }: StartedOracle): Promise<boolean> {
  return fetch(`${origin}/healthz`, { signal: AbortSignal.timeout(HEALTH_TIMEOUT_MS) }).then(
    async (response) => (await response.arrayBuffer()).byteLength > 0,
    () => false,
  );
}

export async function stopCachedOracles(): Promise<void> {
  for (const { stop } of cached.values()) await stop();
  cached.clear();
}
