import { type MiniflareOracle, startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { deployedSettings } from "../support/deployment.ts";
import { Inspector } from "./inspector.ts";
import { serveLargeLab } from "./large_lab.ts";
import { poll } from "./poll.ts";
import { prepareRequests } from "./prepared.ts";
import type { RequestRow } from "./row.ts";
import { send } from "./send.ts";
import { planSubmissions } from "./soak_submissions.ts";

/** Enough wrong submissions to fill the caches. soak.ts shows where memory levels off. */
const FILLING_SUBMISSIONS = 300;

/** Where the app runs: in the Worker, as on the paid plan, or in the Durable Object. */
export type Placement = "Worker" | "Durable Object";

/** An isolate's total memory during some requests, in megabytes. */
export interface MemoryUse {
  readonly status: string;
  /** After a garbage collection, before the requests. */
  readonly before: number;
  /** The highest sample after a garbage collection. */
  readonly live: number;
  /** The highest sample, including garbage. */
  readonly held: number;
}

/** An oracle whose caches are full, as they are in an isolate that has run for a while. */
export class FilledOracle {
  private readonly oracle: MiniflareOracle;
  private readonly inspector: Inspector;

  private constructor(oracle: MiniflareOracle, inspector: Inspector) {
    this.oracle = oracle;
    this.inspector = inspector;
  }

  static async start(placement: Placement): Promise<FilledOracle> {
    // Take only the deployment's Durable Objects: filling the caches would exceed its rate limit.
    const { durableObjects = {} } = deployedSettings().platform ?? {};
    const oracle = await startOracle({
      isInspected: true,
      labs: await serveLargeLab(),
      bindings: { USE_DURABLE_OBJECT: placement === "Durable Object" },
      platform: { durableObjects },
    });
    for (const submit of planSubmissions(FILLING_SUBMISSIONS)) await submit(oracle.url);
    return new FilledOracle(oracle, await Inspector.open(oracle.inspector as URL));
  }

  /** Sends the requests at once. Collects garbage whenever the isolate may be at a new peak. */
  async measure(rows: readonly RequestRow[]): Promise<MemoryUse> {
    const { inspector, oracle } = this;
    const requests = await prepareRequests(oracle.url, rows);
    const before = await inspector.retained(oracle.url);
    let [live, held] = [before, before];
    let latest = before;
    // Sample and collect in separate loops, so that sampling continues during a collection.
    const stopSampling = poll(async () => {
      latest = await inspector.held();
      held = Math.max(held, latest);
    }, 5);
    const stopCollecting = poll(async () => {
      if (latest > live + 1) live = Math.max(live, await inspector.retained(oracle.url));
    }, 5);
    const statuses = await Promise.all(requests.map((request, i) => send(request, rows[i] ?? {})));
    await Promise.all([stopSampling(), stopCollecting()]);
    return { status: [...new Set(statuses)].join("/"), before, live, held: Math.max(held, live) };
  }

  async stop(): Promise<void> {
    this.inspector.close();
    await this.oracle.stop();
  }
}
