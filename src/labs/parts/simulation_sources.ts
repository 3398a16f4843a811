/**
 * Selects the simulation code to mutate. Each mutation is a hypothesis about a wrong program
 * (src/labs/mutations). Only the build reads this. Paths are relative to src/.
 */
export interface SimulationSources {
  /**
   * The entry module. Its imports from the kernel, labs/cluster and the lab's folder are included.
   */
  readonly cluster: string;
  /** Imported modules to exclude, such as message names. */
  readonly apart: readonly string[];
  /** In these modules, only the listed functions and constants are mutated. */
  readonly only: Readonly<Record<string, readonly string[]>>;
  /** Functions, classes and constants that aren't mutated, such as memory management. */
  readonly except: readonly string[];
  /**
   * Names unrelated to the rules, such as observers and work limits. A statement that uses one
   * isn't mutated, and neither is a condition that uses one, or its branches.
   */
  readonly beside: readonly string[];
  /**
   * Code specific to Assay's implementation, which other programs are unlikely to get wrong in the
   * same way: arithmetic on 32-bit halves, memory offsets, and message storage.
   */
  readonly own: {
    readonly halves: readonly string[];
    readonly memory: readonly string[];
    readonly messages: readonly string[];
  };
  /**
   * The constant that holds the correct rules. Its values are mutated, rather than the conditions
   * that test them.
   */
  readonly rules: string;
}
