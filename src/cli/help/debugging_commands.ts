import type { CommandHelp } from "./command_help.ts";
import { COMPARISON_HELP, REPORT_HELP, SHARED } from "./shared_options.ts";

const RANDOM: CommandHelp = {
  name: "random",
  summary: "Run your program on random scenarios and shrink the failures",
  usage: ["--program CMD --lab LAB [--count N] [--seed S] [options]"],
  paragraphs: [
    "Runs your program on random scenarios and checks its outputs the same way as `assay exam`. The scenarios use only flags that your program supports. Assay shrinks the first failure to a simpler scenario that fails in the same way, and explains it. If only its digests are wrong, Assay shrinks up to two more to find a wrong final dump. `--details` lists every failure. Press Ctrl-C to stop early and see the results so far.",
    "In a built-in lab, the expected output comes from Assay's specification, so use `--cross` if you followed the course. In a custom lab, it comes from a reference program that runs with the same random flags.",
    "Exits with 0 if everything matches, 1 if an output differs, and 2 if nothing could be compared. A crash is 2 in a built-in lab. In a custom lab, it is 1 if the other program has an output.",
  ],
  options: {
    Options: [
      SHARED.lab,
      [
        "--program CMD",
        "The shell command that runs your program. With `--cross` or a custom lab, repeat it to test several.",
      ],
      ["--count N", "The number of scenarios (default: 1000)."],
      [
        "--seed S",
        "The random seed (default: 1). Within one version, it always gives the same scenarios.",
      ],
      [
        "--failovers",
        "Make every scenario a long series of outages, so that the leader keeps changing. Needs a built-in lab with elections, and a program that supports `--outage`.",
      ],
      ["--cross", "Compare the programs with each other, without a reference."],
      SHARED.names,
      SHARED.without,
      SHARED.jobs,
      SHARED.timeout,
      [
        "--endpoint URL",
        "Use the oracle at this URL instead of the built-in engine. Built-in labs only.",
      ],
      SHARED.details,
      ...REPORT_HELP,
    ],
    "Options for custom labs": [
      [
        "--reference CMD",
        "The program that produces the expected dumps. `--without` doesn't apply to it.",
      ],
      [
        "-- FLAGS",
        "The flags and values to try, as in the example below (default: the contents of the lab's `random.txt`).",
      ],
      ["--minutes N", "Run for this many minutes instead of a fixed number of scenarios."],
      [
        "--keep",
        "Add the smallest failing cases to `cases.tsv`, and record the reference program's dumps for them.",
      ],
      ["--list", "Print a sample of the generated flags without running anything."],
      ...COMPARISON_HELP,
    ],
  },
  examples: [
    "assay random --lab ./orchard --reference ./old --program ./new -- \\\n    --days 1..400 --frost 'none|late|early' '[--snow]' --name text:0..20",
  ],
};

const CONTRACT: CommandHelp = {
  name: "contract",
  summary: "Check your program's flags and output format",
  usage: ["--program CMD --lab LAB [--scenario ID | parameters] [options]"],
  paragraphs: [
    "Checks that your program follows the contract in `conformance/README.md`: it accepts the right flags, its outputs are well formed, and they agree with each other. This doesn't check that the outputs are correct, and your program doesn't have to support the optional flags.",
    "By default, Assay tests the flags on the lab's first scenario, and the hash, dump and digests on its largest suite. Specify a scenario to test only that one.",
    "Exits with 0 if every check passes, 1 if any fails, and 2 if there is no verdict.",
  ],
  options: {
    Options: [
      SHARED.builtInLab,
      SHARED.program,
      SHARED.scenario,
      SHARED.without,
      SHARED.jobs,
      SHARED.timeout,
      SHARED.format,
      SHARED.output,
    ],
  },
};

const EXPLAIN: CommandHelp = {
  name: "explain",
  summary: "Find out which rule your program breaks, and why",
  usage: ["--program CMD --lab LAB [options]"],
  paragraphs: [
    "Looks for the rule that your program breaks, and summarises what goes wrong, the likely cause and the fix. `--details` adds the smallest scenario that shows the problem. The rules come from Assay's specification, so a program that follows the course may differ from them and still be correct.",
    "Assay examines your program on the `auto` suite, and reports what that exam finds. If no cause is found, it tries combinations of up to three bugs, and runs your program on scenarios that tell the candidates apart. Optional outputs improve the diagnosis: `--digests` covers every state, and `--events` reveals the first wrong message.",
    "Press Ctrl-C to see the results so far, and press it again to quit immediately.",
    "Exits with 0 if Assay finds no problem, 1 if it finds one (even without a cause), and 2 if there is no verdict, for example after a crash.",
  ],
  options: {
    Options: [
      SHARED.builtInLab,
      SHARED.program,
      [
        "--scenario ID",
        "Also test this scenario. For a failure from `assay random`, pass its flags instead, such as `--seed 7`.",
      ],
      [
        "--budget SECONDS",
        "The time limit for trying combinations of bugs, and again for testing a cause (default: 120). It doesn't limit the whole command: Assay first runs your program on the suites, and lets every run finish or reach `--timeout`. The search always runs locally, even with `--endpoint`.",
      ],
      SHARED.without,
      SHARED.jobs,
      SHARED.timeout,
      SHARED.endpoint,
      ["--details", "Print all findings, not just the summary. JSON always includes them."],
      ["--format FORMAT", "The report format: text (default), json or markdown."],
      SHARED.output,
    ],
  },
};

const BISECT: CommandHelp = {
  name: "bisect",
  summary: "Find the first tick where your program goes wrong",
  usage: ["--program CMD --lab LAB (--scenario ID | parameters) [options]"],
  paragraphs: [
    "Finds the first tick or operation that leaves your program in a wrong state. It prints the wrong fields and what a correct run does in that tick. In JSON dumps, wrong values are reported ahead of differences in field order.",
    "In a built-in lab, your program only needs to print the hash, because Assay can shorten this run or another failing one. If it supports both `--dump-after` and `--digests`, Assay compares every state. With only `--dump-after`, Assay uses binary search on long runs: the reported tick is wrong and the one before it is correct, but earlier ticks may be wrong too. It does the same for a run of over 20,000 ticks that goes wrong late and stays wrong.",
  ],
  options: {
    Options: [
      SHARED.lab,
      SHARED.program,
      SHARED.scenario,
      SHARED.without,
      SHARED.timeout,
      SHARED.endpoint,
      SHARED.details,
      ...REPORT_HELP,
    ],
    "Options for custom labs": [
      [
        "--reference CMD",
        "The program that produces the correct states. Both programs must support `--dump-after`, and `--without` applies only to yours. With no reference, the recorded digests identify the first wrong step, but not its fields.",
      ],
      SHARED.suiteFile,
      [
        "--steps N",
        "The number of steps in the run. Required if neither program supports `--digests`.",
      ],
      [
        "--budget SECONDS",
        "If you allow some differences, Assay compares the dumps of steps whose digests differ. This is the time limit for doing so (default: 120).",
      ],
      ...COMPARISON_HELP,
    ],
  },
};

const EVENTS: CommandHelp = {
  name: "events",
  summary: "Find your program's first wrong message, or print the correct messages",
  usage: ["--lab LAB (--scenario ID | parameters) [options]"],
  paragraphs: [
    "Prints every message, timer and proposal in a correct run as one line of JSON, in the format of a program's `--events` output (see `conformance/README.md`).",
    "With `--program`, it reports your program's first wrong event and the cause instead. There is no verdict if your program doesn't support `--events` or prints a malformed line.",
    "If a handler changes state without sending anything, the bug only shows in the next message that carries the wrong value. Use `assay trace --fields all` to see the states in between.",
  ],
  options: {
    Options: [
      SHARED.builtInLab,
      SHARED.scenario,
      ["--program CMD", "The shell command that runs your program. Assay adds `--events`."],
      SHARED.from,
      SHARED.until,
      SHARED.without,
      SHARED.timeout,
      ["--details", "Also print the preceding state and events, and the versions."],
      ["--format FORMAT", "The format of the report on your program: text (default) or json."],
      SHARED.output,
    ],
  },
};

export const DEBUGGING_COMMANDS = [RANDOM, CONTRACT, EXPLAIN, BISECT, EVENTS];
