import { REGISTRY } from "../../labs/registry.ts";
import { labNames } from "../arguments/options.ts";
import { FORMAT_LIST } from "../output/output.ts";
import type { OptionHelp } from "./command_help.ts";

export const EXAMPLE_LAB = REGISTRY[0]?.id;

export const SHARED = {
  program: ["--program CMD", "The shell command that runs your program."],
  names: ["--names A,B", "Names for the programs in reports (default: based on their commands)."],
  lab: ["--lab LAB", `A built-in lab (${labNames()}), or a custom lab's folder.`],
  builtInLab: ["--lab LAB", `A built-in lab: ${labNames()}.`],
  scenario: [
    "--scenario ID",
    "The scenario, as listed by `assay labs`. You can pass its parameters instead, such as `--seed 42 --nodes 3`.",
  ],
  suiteFile: ["--suite FILE", "The suite file that defines the case.", "exam"],
  without: [
    "--without NAMES",
    "Never pass these flags to your program, for example `dump,outage`. Use this if they mean something else to it.",
  ],
  jobs: ["--jobs N", "The number of runs to execute in parallel (default: one per core)."],
  timeout: ["--timeout SECONDS", "The time limit for each run of a program (default: 60)."],
  endpoint: ["--endpoint URL", "Use the oracle at this URL instead of the built-in engine."],
  from: ["--from T", "Start at tick or operation `T` (default: the start of the run)."],
  until: ["--until T", "Stop before tick or operation `T` (default: the end of the run)."],
  details: ["--details", "Print the full report, including hashes and versions."],
  format: ["--format FORMAT", "The output format: text (default) or json."],
  output: [
    "--output FILE",
    "Write the preceding `--format` to a file instead of stdout. Repeat the pair for more formats; only one can go to stdout.",
  ],
} as const satisfies Record<string, OptionHelp>;

export const REPORT_HELP: readonly OptionHelp[] = [
  ["--format FORMAT", `The report format: ${FORMAT_LIST} (default: text).`],
  SHARED.output,
];

export const DECODING_HELP: readonly OptionHelp[] = [
  ["--as FORMAT", "Parse the data in this format.", "diff"],
  ["--proto FILE", "Parse the data as protobuf, using this schema."],
  ["--message NAME", "The protobuf message type, if the schema defines several."],
];

export const COMPARISON_HELP: readonly OptionHelp[] = [
  ["--ignore NAME", "Ignore a field or a kind of difference.", "diff"],
  ["--tolerance BOUND", "Allow floats to differ within this bound.", "diff"],
  ...DECODING_HELP,
];
