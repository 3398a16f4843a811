/** The contents of data/<lab>/auto.json. Each scenario is a line `id size_bytes sha256 parameters`, the parameters as in a query. */
export interface AutoSuiteData {
  readonly version: string;
  /** The ids of the scenarios of `basic` that keep to the published ranges. */
  readonly basic: string;
  /** Show whether a program has Assay's own flags: a published scenario with each, and one whose hash depends on them. */
  readonly probes: readonly string[];
  /** Short, varied runs within the published flags and ranges. */
  readonly short: readonly string[];
  /** Runs that end just after a heal or an election, before a wrong state can recover. */
  readonly recovery: readonly string[];
  /** Runs that catch bugs which the drawn ones miss, from fixtures/<lab>/fixed.tsv. */
  readonly fixed?: readonly string[];
  /** In a lab with `catch_up`: runs that end when the cut has healed, once for each replica. */
  readonly heal?: readonly string[];
  /** What the known bugs do in those runs, in the form of a suite's `kills`. */
  readonly heal_kills?: Readonly<Record<string, string>>;
}

/** The lines of all scenarios that only `auto` has. */
export function listAutoLines(data: Partial<AutoSuiteData> = {}): string[] {
  const { probes = [], short = [], recovery = [], fixed = [], heal = [] } = data;
  return [...probes, ...short, ...recovery, ...fixed, ...heal];
}

export const AUTO = "auto";

/** The error of a route that can only list or compare fixed scenarios. */
export const AUTO_NEEDS_PROGRAM = `the ${AUTO} suite adapts to your program, so it needs assay exam or the current post_dumps.sh; use basic or thorough here`;
