import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { OPTION_NAMES } from "../../src/cli/arguments/options.ts";
import { COMMAND_HELP, formatHelp } from "../../src/cli/help/index.ts";
import { LABS } from "../../src/labs/index.ts";
import { parameterOption } from "../../src/report/text_parts/local_commands.ts";
import { ROOT, runCli } from "./support.ts";

const NAMES = COMMAND_HELP.map(({ name }) => name);
const REFERENCE = readFileSync(join(ROOT, "docs/reference/commands.md"), "utf8");
const CUSTOM_LAB = join(ROOT, "conformance/examples/depot");
const PARAMETERS = new Set(LABS.flatMap((lab) => Object.keys(lab.parameters).map(parameterOption)));

const findSection = (name: string) =>
  REFERENCE.split(/^## /m).find((text) => text.startsWith(`assay ${name}\n`));

/** Reads the options that a command accepts from its error about an unknown option. */
async function findAcceptedOptions(...args: string[]): Promise<string[]> {
  const { stderr } = await runCli([...args, "--zzzzzz"]);
  // Omit --color, which is documented once for all commands.
  const options: string[] = stderr.split("; expected")[1]?.match(/(?<= --)(?!color\b)\S+/g) ?? [];
  // Omit scenario parameters, which are documented with each lab.
  return options.includes("scenario") ? options.filter((name) => !PARAMETERS.has(name)) : options;
}

test.each([undefined, ...NAMES])("help fits in 100 columns: %s", (name) => {
  expect(formatHelp(name).match(/^.{101,}/gm)).toBeNull();
});

// `assay mutant` takes the flags of a lab's program instead of options.
test.each(NAMES.filter((name) => name !== "mutant"))(
  "--help and the reference list exactly the options that %s accepts",
  async (name) => {
    const accepted = new Set([
      ...(await findAcceptedOptions(name)),
      ...(await findAcceptedOptions(name, "--lab", CUSTOM_LAB)),
    ]);
    const { stdout } = await runCli([name, "--help"]);
    expect(new Set(stdout.match(/(?<=^ {2}--)[\w-]+/gm))).toEqual(accepted);
    expect(new Set(findSection(name)?.match(/(?<=^\| [^|\n]*`--)[\w-]+/gm))).toEqual(accepted);
  },
);

test("the reference describes each option once", () => {
  const rows = REFERENCE.match(/^\| `--(?!.*\| See \[).*/gm);
  expect(rows).toEqual([...new Set(rows)]);
});

test("a shared option's link leads to its description, not to another reference", () => {
  const links = [...REFERENCE.matchAll(/^\| `(.*)` \| See \[`(\w+)`/gm)];
  expect(links).not.toEqual([]);
  for (const [, options, name] of links) {
    for (const option of options.split("`, `")) {
      expect(findSection(name)).toMatch(new RegExp(`^\\| \`${option}\\b(?!.* See )`, "m"));
    }
  }
});

test("the reference covers every option that the parser defines", () => {
  const described = [...REFERENCE.match(/(?<=^\| `--)[\w-]+/gm), "color"];
  expect(new Set(described)).toEqual(new Set(OPTION_NAMES));
});

test.each(["labs", "bugs --lab zab counter-from-zero", "episodes --lab zab --scenario A"])(
  "--color controls the colours of %s",
  async (line) => {
    const hasColor = async (when: string) => {
      const args = [...line.split(" "), "--color", when];
      const { code, stdout } = await runCli(args, { isTerminal: true, env: { NO_COLOR: "" } });
      return [code, stdout.includes("\u001b[")];
    };
    expect(await hasColor("always")).toEqual([0, true]);
    expect(await hasColor("never")).toEqual([0, false]);
  },
);
