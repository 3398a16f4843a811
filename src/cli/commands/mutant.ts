import { Problem } from "../../base/errors.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { type EventRange, streamEventLog } from "../../diagnose/events/events_of_run.ts";
import { afterStep, parametersOfFlags } from "../../labs/define.ts";
import { computeDigests } from "../../labs/digests/digests.ts";
import { runScenarioSync } from "../../labs/expected.ts";
import type { Lab, RunOptions, Scenario } from "../../labs/lab.ts";
import { resolveScenario } from "../../labs/named_scenarios.ts";
import type { Bug, BugKind, BugVariant } from "../../labs/parts/bug.ts";
import { u32 } from "../../labs/parts/parameter_types.ts";
import { builtInLab, readValue } from "../arguments/options.ts";
import { describeStrayArguments } from "../arguments/stray_arguments.ts";
import { EXIT, type Invocation, UsageError } from "../arguments/usage.ts";
import { withLabFirst } from "../lab_folder/lab_option.ts";
import { eventRangeOf } from "../program/event_range.ts";

interface InjectedBugs {
  readonly options: RunOptions;
  readonly encoding: BugVariant | undefined;
}

export async function run({ args }: Invocation): Promise<number> {
  const [labId, bugId, ...words] = withLabFirst(args);
  if (labId === undefined || bugId === undefined) {
    throw new UsageError("expected a lab and a bug: LAB BUG FLAGS…");
  }
  const lab = await builtInLab(labId);
  const injected = parseBugs(lab, bugId);
  const { words: others, from, until } = withoutRange(words);
  const { flags, output, step } = splitOutputFlag(others);
  if (/^\w\S*$/.test(flags)) {
    throw new UsageError(describeStrayArguments([flags], 0, new Set(["scenario"]), false));
  }
  const scenario = await scenarioIn(lab, flags);
  if (output !== "--events" && (from ?? until) !== undefined) {
    throw new UsageError("--events-from and --events-until require --events");
  }
  switch (output) {
    case "--events":
      printEvents(scenario, eventRangeOf(scenario, from, until), injected);
      break;
    case "--digests":
      await printDigests(scenario, injected);
      break;
    case "--dump":
      process.stdout.write(dumpOf(scenario, injected));
      break;
    case "--dump-after":
      process.stdout.write(dumpOf(afterStep(scenario, step), injected));
      break;
    default:
      process.stdout.write(await sha256Hex(dumpOf(scenario, injected)));
  }
  return EXIT.match;
}

/** Reads the flags of the lab's program, which may include `--scenario ID`. */
async function scenarioIn(lab: Lab, flags: string): Promise<Scenario> {
  const [scenarioFlag = "", scenario] = /(?:^| )--scenario[ =](?!--)(\S+)/.exec(flags) ?? [];
  const others = flags.replace(scenarioFlag, "").trim();
  rejectMisusedFlags(others);
  try {
    const parameters = parametersOfFlags(lab, others);
    const formatName = (name: string) => lab.parameters[name]?.flag ?? `--${name}`;
    return await resolveScenario(lab, { scenario, parameters }, formatName);
  } catch (error) {
    throw error instanceof Problem ? error : new UsageError((error as Error).message);
  }
}

/**
 * Rejects --format, and a repeated or empty --scenario, where "unknown flag" alone would mislead.
 */
function rejectMisusedFlags(flags: string): void {
  const names: readonly string[] = flags.match(/(?<=^|\s)--[^\s=]+/g) ?? [];
  if (names.includes("--format")) throw new UsageError("unknown flag --format; use --dump");
  if (names.includes("--scenario")) throw new UsageError("--scenario takes exactly one value");
}

function parseBugs(lab: Lab, text: string): InjectedBugs {
  if (text === "none") return { options: {}, encoding: undefined };
  if (lab.timer_constants?.misreading(text))
    return { options: { misreading: text }, encoding: undefined };
  const variants = text.split("+").map((variantName) => parseBugVariant(lab, variantName));
  const variantsOfKind = (kind: BugKind): BugVariant[] =>
    variants.flatMap(({ bug, bugVariant }) => (bug.kind === kind ? [bugVariant] : []));
  const [encoding, second] = variantsOfKind("encoding");
  if (second !== undefined) {
    throw new UsageError(`${JSON.stringify(text)} has several encoding bugs; only one is allowed`);
  }
  return { options: { bugs: variantsOfKind("protocol") }, encoding };
}

function parseBugVariant(
  lab: Lab,
  text: string,
): { readonly bug: Bug; readonly bugVariant: BugVariant } {
  const [id = "", variantText = "0"] = text.split(":");
  const bug = lab.bugs.find((candidate) => candidate.id === id);
  if (bug === undefined) {
    const known = lab.bugs.map((candidate) => candidate.id).join(", ");
    throw new UsageError(
      `unknown ${lab.id} bug ${JSON.stringify(id)}; expected "none" or one of ${known}`,
    );
  }
  const variant = readValue("the variant", variantText, u32(0, bug.variants - 1));
  return { bug, bugVariant: { bug: id, variant } };
}

/** Separates the output flag, such as --dump, from the scenario's flags. */
function splitOutputFlag(words: readonly string[]): {
  flags: string;
  output: string;
  step: string;
} {
  const at = words.findIndex((word) =>
    ["--dump", "--dump-after", "--digests", "--events"].includes(word),
  );
  if (at < 0) return { flags: words.join(" "), output: "", step: "" };
  const output = words[at] as string;
  const taken = output === "--dump-after" ? 2 : 1;
  const flags = [...words.slice(0, at), ...words.slice(at + taken)].join(" ");
  return { flags, output, step: words[at + 1] ?? "" };
}

/** Separates --events-from and --events-until from the other words. */
function withoutRange(words: readonly string[]): {
  words: string[];
  from: string | undefined;
  until: string | undefined;
} {
  const left = [...words];
  const take = (flag: string): string | undefined => {
    const at = left.indexOf(flag);
    return at < 0 ? undefined : (left.splice(at, 2)[1] ?? "");
  };
  const [from, until] = [take("--events-from"), take("--events-until")];
  return { words: left, from, until };
}

function printEvents(scenario: Scenario, range: EventRange, { options }: InjectedBugs): void {
  for (const chunk of streamEventLog(scenario, range, { options })) {
    if (process.stdout.errored) return;
    process.stdout.write(chunk);
  }
}

function dumpOf(scenario: Scenario, { options, encoding }: InjectedBugs): Uint8Array {
  return runScenarioSync(scenario, options).dump(encoding);
}

async function printDigests(scenario: Scenario, injected: InjectedBugs): Promise<void> {
  const whole = { from: 0, until: scenario.steps, stride: 1 };
  const lines: string[] = [];
  const digests = computeDigests(scenario, whole, {
    ...injected,
    byteLimit: Number.POSITIVE_INFINITY,
  });
  for await (const { step, sha256 } of digests) lines.push(`${step} ${sha256}\n`);
  process.stdout.write(lines.join(""));
}
