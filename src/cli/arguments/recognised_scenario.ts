import { HASH_EXPECTED, hashInText } from "../../base/hash_text.ts";
import { shellWord } from "../../base/text/shell_word.ts";
import {
  type Recognition,
  recogniseDump,
  recogniseHash,
} from "../../diagnose/recognition/recognise.ts";
import type { Scenario } from "../../labs/lab.ts";
import { REGISTRY } from "../../labs/registry.ts";
import {
  describeAmbiguousScenario,
  describeShownParameters,
  formatRecognisedFlags,
  guessOf,
  type ScenarioGuess,
} from "../../report/runs/scenario_messages.ts";
import { localVerifyCommand, selectDump } from "../../report/text_parts/dump_commands.ts";
import {
  type CommandLine,
  labNames,
  loadLabOption,
  namesScenario,
  resolveScenarioFlags,
} from "./options.ts";
import { rejectValueAsFile } from "./stray_arguments.ts";
import { notice, UsageError } from "./usage.ts";

type DumpOrHash = { readonly dump: Uint8Array } | { readonly sha256: string };

/** The scenario given on a command line; null if the lab or the scenario is missing. */
export async function namedScenario(commandLine: CommandLine): Promise<Scenario | null> {
  const isNamed = commandLine.text("lab") !== undefined && namesScenario(commandLine);
  return isNamed ? resolveScenarioFlags(commandLine, await loadLabOption(commandLine)) : null;
}

interface ScenarioChoice {
  readonly scenario: Scenario;
  /** Set if Assay inferred the scenario. */
  readonly guess?: ScenarioGuess;
}

/** Infers from the input whichever of lab and scenario wasn't specified, and logs the result. */
export async function recogniseScenario(
  commandLine: CommandLine,
  input: DumpOrHash,
): Promise<ScenarioChoice> {
  const recognition =
    "dump" in input
      ? await recogniseDump(input.dump, REGISTRY)
      : await recogniseHash(input.sha256, REGISTRY);
  const named = commandLine.text("lab") === undefined ? null : await loadLabOption(commandLine);
  if (recognition === null) {
    if (named !== null) return { scenario: await resolveScenarioFlags(commandLine, named) };
    throw new UsageError(describeUnrecognised(input));
  }
  const { lab, scenario, shown } = recognition;
  const what = "dump" in input ? (commandLine.positionals[0] ?? "-") : "the hash";
  if (named !== null && lab !== named) {
    throw new UsageError(`${what} belongs to lab ${lab.id}, not ${named.id}; omit --lab`);
  }
  const isNamed = namesScenario(commandLine);
  if (recognition.ambiguous_with !== undefined && !isNamed) {
    throw new UsageError(
      `${what} is ambiguous: ${describeAmbiguousScenario(recognition.ambiguous_with)}. ` +
        `Pass --lab ${lab.id} and either --scenario ID or the parameters you ran`,
    );
  }
  if (scenario === null && !isNamed) {
    throw new UsageError(
      `${what} is a ${lab.id} dump from an unknown scenario with ${describeShownParameters(shown)}. ` +
        `Pass the parameters you ran: --lab ${lab.id} ${formatRecognisedFlags(recognition)}`,
    );
  }
  notice(`assay verify: checking ${what} against ${describeRecognised(recognition, isNamed)}`);
  if (isNamed || scenario === null)
    return { scenario: await resolveScenarioFlags(commandLine, lab) };
  const text: CommandLine["text"] = (name) =>
    name === "scenario" ? scenario.id : commandLine.text(name);
  return {
    scenario: await resolveScenarioFlags({ ...commandLine, text }, lab),
    guess: guessOf(recognition),
  };
}

/** Formats the command that checks the same file or hash against `scenario`. */
export function formatNamedCommand(commandLine: CommandLine, scenario: Scenario): string {
  const [file] = commandLine.positionals;
  const input =
    file === undefined
      ? `--sha256 ${hashInText(commandLine.text("sha256") ?? "")}`
      : shellWord(file);
  return localVerifyCommand(commandLine.assay, scenario.lab.id, selectDump(scenario), input);
}

function describeUnrecognised(input: DumpOrHash): string {
  const why =
    "dump" in input
      ? "the file doesn't look like a dump from a built-in lab"
      : "no listed scenario has this hash";
  return `${why}; pass --lab LAB --scenario ID, where LAB is ${labNames()}, or a custom lab's folder`;
}

/** For example: `LAB scenario B (Five nodes)`. The report itself says that this is a guess. */
function describeRecognised({ lab, is_certain, scenario }: Recognition, isNamed: boolean): string {
  const which = isNamed || scenario === null ? "" : ` scenario ${scenario.id} (${scenario.title})`;
  return `${lab.id}${which}${is_certain ? "" : ", despite a damaged magic"}`;
}

/** Reads the `--sha256` hash, or else the dump at the given path. */
export function readDumpOrHash(
  commandLine: CommandLine,
  readDump: (path: string) => Uint8Array,
): DumpOrHash {
  const text = commandLine.text("sha256");
  const [file] = commandLine.positionals;
  if (file !== undefined) rejectValueAsFile(file, commandLine.unusedOptions);
  if (text === undefined) {
    if (file !== undefined) return { dump: readDump(file) };
    throw new UsageError("missing dump; pass FILE, - or --sha256 HEX");
  }
  if (file !== undefined) {
    throw new UsageError("pass either a file or --sha256, not both");
  }
  const hash = hashInText(text);
  if (hash === null) {
    throw new UsageError(`--sha256 is ${JSON.stringify(text)}; expected ${HASH_EXPECTED}`);
  }
  return { sha256: hash };
}
