import { basename, dirname } from "node:path";
import type { Paint } from "../../../report/text_parts/labelled.ts";
import { isFile } from "../../system/files.ts";
import { formatRelativePath } from "./project_files.ts";
import type { TestFile } from "./test_file.ts";
import type { SetupStep } from "./test_language.ts";

/** Formats the instructions that `export` prints for a test. */
export function describeTest(
  { path, source, setup, stub, wrongLab }: TestFile,
  paint: Paint,
): string[] {
  const { project, notes, command, link, alternative } = setup;
  const projectNote = isFile(project.path)
    ? `Found ${formatRelativePath(project.path)}.`
    : `Found no ${basename(project.path)} in ${formatRelativePath(dirname(path))} or above. If your project is elsewhere, export the test into it.`;
  const steps = [
    ...(wrongLab ? [`In ${path}, change ${wrongLab.actual} to ${wrongLab.expected}.`] : []),
    ...setup.steps.map((step) => describeStep(step, paint)),
    ...(stub === null
      ? [`Run: ${command}`]
      : [
          paint("prose", `Check that the test fails with "fill in ${stub}". Run: `) + command,
          paint("prose", `Fill in ${stub}, ${link ? `${link}, ` : ""}and run that command again.`),
        ]),
  ];
  const fileNote = source === null ? `Kept ${path} as it is.` : `Wrote ${path}.`;
  return [
    // Some notes quote a command.
    [paint("prose", `${fileNote} ${projectNote}`), ...notes].join(paint("prose", " ")),
    ...steps.map((step, i) => (steps.length === 1 ? step : `${i + 1}. ${step}`)),
    ...(alternative ? [alternative] : []),
  ];
}

function describeStep(step: SetupStep, paint: Paint): string {
  if ("command" in step) return `Run: ${step.command}`;
  const file = formatRelativePath(step.file);
  const lines = step.lines.length === 1 ? "this line" : "these lines";
  const action = isFile(step.file)
    ? `Add ${lines} to the end of ${file}:`
    : `Create ${file} with ${lines}:`;
  return [paint("prose", action), ...step.lines].join("\n  ");
}
