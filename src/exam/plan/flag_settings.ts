import { Problem } from "../../base/errors.ts";
import { didYouMean } from "../../base/text/near_names.ts";
import { mayPrintHash, type OutputTraits } from "../../custom_labs/cases/case_output.ts";
import type { Lab } from "../../labs/lab.ts";
import { type FlagSettings, OUTPUT_FLAGS } from "../executions/capabilities.ts";
import { OUTPUT_NAMES } from "../executions/outputs.ts";

type Option = "require" | "without";

interface CustomLab {
  readonly cases: readonly OutputTraits[];
}

/**
 * Parses --require and --without. Throws `invalid-parameters` if a name isn't valid for this lab or
 * appears in both.
 */
export function readFlagSettings(
  valuesOf: (option: Option) => readonly string[] | undefined,
  lab: Lab | CustomLab,
): FlagSettings {
  const known = "parameters" in lab ? namesInBuiltInLab(lab) : namesInCustomLab(lab);
  const read = (option: Option, verb: string): string[] => {
    const names = (valuesOf(option) ?? [])
      .flatMap((names) => names.trim().split(/\s+/))
      .map((name) => name.replace(/^--/, ""));
    const unknown = names.find((name) => !known[option].includes(name))?.slice(0, 80);
    if (unknown === undefined) return [...new Set(names)];
    const hint = didYouMean(unknown, known[option], `expected one of ${known[option].join(", ")}`);
    return refuse(option, `can't ${verb} ${JSON.stringify(unknown)}; ${hint}`);
  };
  const [required, without] = [read("require", "require"), read("without", "leave out")];
  const both = required.find((name) => without.includes(name));
  if (both !== undefined) refuse("without", `can't both require ${both} and leave it out`);
  return { required, without };
}

function namesInBuiltInLab({ parameters }: Lab): Record<Option, readonly string[]> {
  const optional = Object.values(parameters).filter(({ required }) => !required);
  // An opt-in parameter can't be required, because no fixed suite uses it. Views are the exception,
  // since `auto` probes them all.
  const checked = optional.filter(({ is_opt_in, is_view }) => !is_opt_in || is_view);
  const namesOf = (some: typeof optional) => some.map(({ flag }) => flag.slice(2));
  return {
    require: [...OUTPUT_NAMES, ...namesOf(checked)],
    without: [...OUTPUT_FLAGS, ...namesOf(optional.filter(({ extension }) => extension))],
  };
}

function namesInCustomLab({ cases }: CustomLab): Record<Option, readonly string[]> {
  const takesHashes = cases.every(mayPrintHash);
  return {
    require: OUTPUT_NAMES,
    without: [...(takesHashes ? ["dump"] : []), "dump-after", "digests", "events"],
  };
}

function refuse(parameter: Option, detail: string): never {
  throw new Problem("invalid-parameters", [{ parameter, detail }]);
}
