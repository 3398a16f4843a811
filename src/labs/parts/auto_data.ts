/**
 * The contents of data/<lab>/auto.json. Each scenario is a line `id size_bytes sha256 parameters`,
 * with the parameters as a query string. If its digests are compared, their hash follows.
 */
export interface AutoSuiteData {
  readonly version: string;
  /** The ids of the `basic` scenarios that stay within the published parameter ranges. */
  readonly basic: string;
  /** A published scenario with Assay's own flags added, to detect which a program supports. */
  readonly probes: readonly string[];
  /** Short, varied runs within the published flags and ranges. */
  readonly short: readonly string[];
  /** Runs that end just after a heal or an election, before a wrong state can correct itself. */
  readonly recovery: readonly string[];
  /** Full-length runs in which links are cut throughout, within the published flags and ranges. */
  readonly partitions?: readonly string[];
  /** Full-length runs in which the leader keeps changing, as in `assay random --failovers`. */
  readonly failovers?: readonly string[];
  /** Runs with parameters at the edges of their ranges, which may exceed the published ones. */
  readonly edges?: readonly string[];
  /** Runs from fixtures/<lab>/fixed.tsv, which catch bugs that the generated runs miss. */
  readonly fixed?: readonly string[];
  /** For a lab with `catch_up`: runs that stop right after the heal, one per replica. */
  readonly heal?: readonly string[];
  /** Which `heal` runs detect which known bugs, in the format of a suite's `kills`. */
  readonly heal_kills?: Readonly<Record<string, string>>;
}

/** The parts that follow the cases of the fixed suites, in report order. */
export const EXTRA_PARTS = [
  "short",
  "recovery",
  "partitions",
  "failovers",
  "edges",
  "fixed",
] as const;

export function listAutoLines(data: Partial<AutoSuiteData> = {}): string[] {
  return (["probes", ...EXTRA_PARTS, "heal"] as const).flatMap((part) => data[part] ?? []);
}

export const AUTO = "auto";
