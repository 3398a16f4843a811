import { LIMITS } from "../../base/limits.ts";
import { labNames } from "../arguments/options.ts";
import type { CommandHelp } from "./command_help.ts";
import { EXAMPLE_LAB, SHARED } from "./shared_options.ts";

const LABS: CommandHelp = {
  name: "labs",
  summary: "List the built-in labs with their parameters and scenarios",
  usage: ["[--lab LAB]"],
  paragraphs: [
    "Lists the built-in labs. For each one, it shows the program you need to write, its parameters, and the scenarios in its suites with their expected hashes.",
  ],
  options: { Options: [["--lab LAB", "List only this lab."]] },
};

const EPISODES: CommandHelp = {
  name: "episodes",
  summary: "Describe the elections, leaders and cut links in a correct run",
  usage: ["--lab LAB (--scenario ID | parameters) [options]"],
  paragraphs: [
    "Describes a correct run in plain English: what triggered each election, which node leads during which ticks, and which links are cut. Use `assay trace` to see the same ticks as a table.",
  ],
  options: { Options: [SHARED.builtInLab, SHARED.scenario, SHARED.format, SHARED.output] },
};

const TRACE: CommandHelp = {
  name: "trace",
  summary: "Show a correct run, or your program's, tick by tick",
  usage: ["--lab LAB (--scenario ID | parameters) [options]"],
  paragraphs: [
    "Shows the state of every node after each tick or operation of a correct run.",
    "With `--program`, it shows your program's states instead, in the columns that a dump holds. The lab must have elections, and the program must support `--dump`. There is no verdict, because a correct program's timing may differ from Assay's. `--events`, `--fields all`, `--mark` and svg aren't available.",
    `Assay runs the program once per tick, up to ${LIMITS.trace_runs} times. If it doesn't support \`--dump-after\`, Assay passes fewer \`--rounds\` and no proposals, and says so above the table (for ndjson, on stderr). If a run fails, the trace stops there and exits with 2.`,
  ],
  options: {
    Options: [
      SHARED.builtInLab,
      SHARED.scenario,
      SHARED.program,
      SHARED.from,
      SHARED.until,
      ["--step N", "Show every Nth tick."],
      ["--changes", "Show only ticks where something changes. `*` marks the changed nodes."],
      ["--events", "Include messages, timers and proposals."],
      [
        "--fields all",
        "Include state that dumps leave out: votes, deadlines, acknowledgements and pending messages.",
      ],
      ["--mark T", "Highlight tick `T` in the diagram, and draw the ticks around it."],
      [
        "--format FORMAT",
        "The output format: text (a table, the default), ndjson, or svg (a diagram of a few ticks).",
      ],
      SHARED.without,
      SHARED.jobs,
      SHARED.timeout,
      SHARED.output,
    ],
  },
};

const BUGS: CommandHelp = {
  name: "bugs",
  summary: "List the known bugs, their fixes, and the scenarios that catch them",
  usage: ["[ID] [--lab LAB] [options]"],
  paragraphs: [
    "Lists the known bugs and the scenarios that catch each one. Pass a bug's `ID` to see its effect, cause and fix.",
    "Some entries aren't bugs, just differences from Assay's specification: the course either teaches that behaviour or leaves it unspecified.",
  ],
  options: {
    Options: [
      ["--lab LAB", `List the bugs for one lab: ${labNames()} (default: all labs).`],
      SHARED.format,
      SHARED.output,
    ],
  },
};

const MUTANT: CommandHelp = {
  name: "mutant",
  summary: "Run a built-in program with a known bug, to try out the other commands",
  usage: ["[--lab] LAB BUG FLAGS…"],
  paragraphs: [
    "Runs a built-in program with a known bug, and prints what your program would print if it had that bug. Use it to check that a suite or a CI job catches the bug.",
  ],
  options: {
    Arguments: [
      ["LAB", SHARED.builtInLab[1]],
      [
        "BUG",
        "The ID of a protocol or encoding bug from `assay bugs`, or `none` for a correct program.",
      ],
      ["BUG:N", "Variant `N` of the bug, counting from 0."],
      ["BUG+BUG", "Several bugs at once. At most one can be a bug in the dump's encoding."],
      [
        "timers-40-150-150",
        "In place of a bug, use different timer constants: the heartbeat interval, the minimum election timeout, and that timeout's random range.",
      ],
      ["FLAGS", "The flags that the lab's program takes, or `--scenario ID`."],
    ],
  },
  examples: [
    `assay mutant ${EXAMPLE_LAB} none --scenario A`,
    "assay exam --lab LAB --program 'assay mutant LAB BUG'",
  ],
};

export const EXPLORING_COMMANDS = [LABS, EPISODES, TRACE, BUGS, MUTANT];
