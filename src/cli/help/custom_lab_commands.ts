import { BINARY_FORMATS } from "../../files/formats/index.ts";
import type { CommandHelp } from "./command_help.ts";
import { DECODING_HELP, REPORT_HELP, SHARED } from "./shared_options.ts";

const RECORD: CommandHelp = {
  name: "record",
  summary: "Record a reference program's output as the expected output",
  usage: ["--lab FOLDER --program CMD [options]"],
  paragraphs: [
    "Runs your reference program on every case in a custom lab and saves the dumps in `FOLDER/golden`. Commit these files: `assay exam --lab FOLDER` compares other programs against them. Each case runs twice, to detect fields that vary between runs. If its output would be saved, the second run has no other beside it, because parallel runs may interfere.",
    "List the cases in `FOLDER/cases.tsv`, one per line: the program's flags, a tab, and a name. Quote arguments that contain spaces; nothing is expanded. An optional `layout.ksy` describes the dump's fields.",
    "Alternatively, list input files in `lab.yaml`. Assay then passes no flags, and sends each file to the program's stdin. To get its path instead, put `{input}` in the command.",
    "By default, Assay adds `--dump` to the flags and reads the dump from stdout. If your program always prints its dump, set `output: stdout` in `lab.yaml`, and if it prints the dump's SHA-256, set `output: hash`. If it writes a file, use `{dump}` as the path.",
    "Assay won't record a dump that doesn't fit `layout.ksy`. If `cases.tsv` gives a hash for a case, the dump must match it, even with `--update`. A recorded dump is replaced only when its case changes or you select it with `--update`, and a change that affects only ignored fields doesn't count. If another `assay record` is running in the same folder, this one waits for it. If it can't remove a stale lock (`.assay-record`), it exits with 2.",
  ],
  options: {
    Options: [
      ["--lab FOLDER", "The custom lab's folder."],
      ["--program CMD", "The shell command that runs the reference program."],
      [
        "--update GLOB",
        "Replace the dumps and digests of the matching cases only, and report what changed. Use `'*'` for all cases. Digests that the program can't regenerate are deleted.",
      ],
      ["--force", "Record a dump even if it doesn't fit the layout."],
      [
        "--scenario GLOB",
        "Record only the cases whose names match. `*` matches any string and `?` any character.",
      ],
      [
        "--without NAMES",
        "Never pass these flags to the program. `--without dump` records only hashes.",
      ],
      SHARED.jobs,
      SHARED.timeout,
      SHARED.details,
      ...REPORT_HELP,
    ],
  },
};

const EXPORT: CommandHelp = {
  name: "export",
  summary: "Export a lab to a folder, or generate a test for go test, cargo test or ctest",
  usage: [
    "--lab LAB [--suite NAME] [--test go|rust|cpp] FOLDER",
    "--lab LAB_FOLDER [--test go|rust|cpp [FOLDER]]",
  ],
  paragraphs: [
    "The first form exports a built-in lab to `FOLDER` as a custom lab. It writes `cases.tsv`, `lab.yaml`, `golden/`, and a `layout.ksy` that includes the runbook as hints. The only file it ever overwrites is `golden/offsets.tsv`.",
    "To make your own program the reference, run `assay record --update '*'` afterwards. The program only needs to print a hash. If your dump has different fields, edit the layout first.",
    "The second form adds a test to any custom lab that compares exact bytes. The test goes in `FOLDER`, or in the lab's folder by default. If you omit `--test`, or the lab already has that test, the command only regenerates `golden/offsets.tsv`.",
  ],
  options: {
    Options: [
      SHARED.lab,
      [
        "--suite NAME",
        "One of the lab's suites, or a suite file (default: the lab's first suite).",
      ],
      [
        "--require NAMES",
        "Add cases for these optional flags, such as `outage`. Otherwise the `auto` suite uses only the published flags.",
      ],
      [
        "--test LANGUAGE",
        "Add a test for `go test`, `cargo test` or `ctest` that runs offline and without Node. You fill in one function, which takes the flags and returns the dump. The test compares final dumps only, not digests. It reads `golden/offsets.tsv`, which `assay record` keeps up to date.",
      ],
    ],
  },
};

const ANNOTATE: CommandHelp = {
  name: "annotate",
  summary: "List every field in a binary file, using its format or your layout",
  usage: ["FILE [--layout LAYOUT.ksy | --lab LAB] [options]"],
  paragraphs: [
    "Lists the offset, bytes, name and value of every field in a dump. Use `-` to read from stdin.",
    `You don't need a layout for a built-in lab's dump, or for these formats: ${BINARY_FORMATS.map(({ name }) => name).join(", ")}. Assay also lists the values in any files packed inside them, with offsets into the unpacked bytes.`,
    "Exits with 0 if the whole dump was parsed, 1 after a parse error (the fields before it are still listed), and 2 after a usage error. With `--format names`, a parse error is shown in the listing and the command exits with 0.",
  ],
  options: {
    Options: [
      ["--layout LAYOUT.ksy", "A Kaitai Struct layout that describes the dump."],
      ["--lab LAB", "Use the layout of this built-in or custom lab."],
      ...DECODING_HELP,
      [
        "--format FORMAT",
        "The output format: text (default), json or names. In JSON, each entry has `offset`, `size_bytes`, `field`, `type` and `value`, with bytes in hex. `names` is meant for `git diff`: it omits offsets, and adds the bytes in brackets only when the value doesn't show them all.",
      ],
      SHARED.output,
    ],
  },
};

const LAYOUT: CommandHelp = {
  name: "layout",
  summary: "Generate a layout from a struct in your program, using gdb",
  usage: ["PROGRAM TYPE [--output FILE]"],
  paragraphs: [
    "Generates a layout for a program that dumps a struct's raw memory. `PROGRAM` is a C, C++ or Rust binary built with debug information (`-g`), and `TYPE` is the struct's name, such as `State` or `game::State`.",
    "The layout ignores pointers and known padding. All other bytes are compared, including unions and any gaps that the debug information doesn't account for.",
    "This command needs gdb, preferably with Python support. If gdb isn't installed, Assay prints a command to run on a machine that has it. Save that command's output and pass the file as `PROGRAM`.",
    "Exits with 0 if the layout was written, and 2 otherwise.",
  ],
  options: { Options: [["--output FILE", "Write the layout to a file instead of stdout."]] },
};

export const CUSTOM_LAB_COMMANDS = [RECORD, EXPORT, ANNOTATE, LAYOUT];
