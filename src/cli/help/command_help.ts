/**
 * The data behind both `--help` and the command-line reference. Prose is unwrapped, and marks code
 * with backticks.
 */

/** If the description is only a summary, `detailsIn` is the command that has the full one. */
export type OptionHelp = readonly [syntax: string, description: string, detailsIn?: string];

export interface CommandHelp {
  readonly name: string;
  /** The command's line in `assay --help`. */
  readonly summary: string;
  /** The arguments that follow the command's name, for each form of the command. */
  readonly usage: readonly string[];
  readonly paragraphs: readonly string[];
  /** Arguments and options, keyed by the heading of their list. */
  readonly options: Readonly<Record<string, readonly OptionHelp[]>>;
  /** Complete command lines. They are never wrapped, so that they can be pasted. */
  readonly examples?: readonly string[];
}

export function formatUsage({ name, usage }: CommandHelp): string {
  return usage.map((args) => `assay ${name} ${args}`.trimEnd()).join("\n");
}
