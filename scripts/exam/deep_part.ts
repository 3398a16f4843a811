import type { Port } from "./ports.ts";
import type { Tally } from "./tally.ts";

export interface DeepRun {
  readonly tally: Tally;
  /** The oracle's URL. */
  readonly origin: string;
  /** Builds the ports on the first call. A port that can't be built counts as a failure. */
  readonly ports: () => Promise<readonly Port[]>;
}
