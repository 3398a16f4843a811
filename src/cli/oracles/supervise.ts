import { setImmediate, setTimeout } from "node:timers/promises";
import { OracleError } from "../arguments/usage.ts";
import type { MiniflareOracle } from "./miniflare_oracle.ts";
import type { Workerd } from "./workerd_watcher.ts";

/** How long running requests get to finish. `docker stop` kills a container after 10 s. */
const DRAIN_SECONDS = 8;

type Warn = (warning: string) => void;

/**
 * Keeps an oracle serving until `shutdown` resolves, lets its running requests finish, and stops
 * it. Warns of each crash, and throws an OracleError if workerd can't be restarted.
 */
export async function superviseOracle(
  oracle: Pick<MiniflareOracle, "workerd" | "ready" | "stop">,
  shutdown: Promise<void>,
  warn: Warn,
): Promise<void> {
  try {
    for (;;) {
      const workerd = oracle.workerd();
      const crash = await Promise.race([shutdown.then(() => null), workerd.ended]);
      if (crash === null) return await drain(workerd, warn);
      warn(`workerd ${crash} at ${new Date().toISOString()}; restarting it`);
      // Yield first, so that Miniflare has begun the restart that `ready` waits for.
      await setImmediate();
      await oracle.ready().catch((error: Error) => {
        throw restartError(error.cause instanceof Error ? error.cause.message : error.message);
      });
      if (oracle.workerd() === workerd) throw restartError("Miniflare started no new process");
    }
  } finally {
    await oracle.stop();
  }
}

function restartError(reason: string): OracleError {
  return new OracleError(`workerd could not be restarted: ${reason}`);
}

/** On SIGTERM, workerd accepts no more connections, and exits after its last response. */
async function drain({ process, ended }: Workerd, warn: Warn): Promise<void> {
  process.kill("SIGTERM");
  const deadline = setTimeout(DRAIN_SECONDS * 1000, null, { ref: false });
  if ((await Promise.race([ended, deadline])) !== null) return;
  warn(`closing the connections that are still open after ${DRAIN_SECONDS} s`);
}
