/**
 * Selects the source code of a lab's simulation. Each mutation of it is a hypothesis about a wrong program (src/labs/mutations).
 * Only the build reads this. Paths are relative to src/.
 */
export interface SimulationSources {
  /** The module of the cluster. Its imports from the kernel, labs/cluster and the lab's folder are included. */
  readonly cluster: string;
  /** Imported modules that aren't a part of the simulation, for example names of messages. */
  readonly apart: readonly string[];
  /** In these modules, only the listed functions and constants are mutated. */
  readonly only: Readonly<Record<string, readonly string[]>>;
  /** Functions, classes and constants that aren't rules, for example for memory management. They aren't mutated. */
  readonly except: readonly string[];
  /**
   * Names that don't belong to a rule, for example observers and work limits. Statements that use them aren't mutated, nor are
   * conditions that use them, with their branches.
   */
  readonly beside: readonly string[];
  /**
   * Code that only our simulation has, so other programs are unlikely to get it wrong: functions that calculate with halves of
   * 64-bit numbers, constants for memory offsets, and the modules and methods that store messages.
   */
  readonly own: {
    readonly halves: readonly string[];
    readonly memory: readonly string[];
    readonly messages: readonly string[];
  };
  /** The constant with the correct rules. Conditions that only test a rule aren't mutated, but the rule is. */
  readonly rules: string;
}
