import { basename, dirname } from "node:path";
import { isFile } from "../files.ts";
import { formatRelativePath } from "./project_files.ts";
import type { TestFile } from "./test_file.ts";
import type { SetupStep } from "./test_language.ts";

/** Formats the instructions that `export` prints for a test. */
export function describeTest({ path, source, setup, stub, wrongLab }: TestFile): string[] {
  const { project, notes, command, link, alternative } = setup;
  const projectNote = isFile(project.path)
    ? `Found ${formatRelativePath(project.path)}.`
    : `Found no ${basename(project.path)} in ${formatRelativePath(dirname(path))} or above. If your project is elsewhere, export the test into it.`;
  const steps = [
    ...(wrongLab ? [`In ${path}, change ${wrongLab.actual} to ${wrongLab.expected}.`] : []),
    ...setup.steps.map(describeStep),
    ...(stub === null
      ? [`Run: ${command}`]
      : [
          `Check that the test fails with "fill in ${stub}". Run: ${command}`,
          `Fill in ${stub}, ${link ? `${link}, ` : ""}and run that command again.`,
        ]),
  ];
  return [
    [source === null ? `Kept ${path} as it is.` : `Wrote ${path}.`, projectNote, ...notes].join(
      " ",
    ),
    ...steps.map((step, i) => (steps.length === 1 ? step : `${i + 1}. ${step}`)),
    ...(alternative ? [alternative] : []),
  ];
}

function describeStep(step: SetupStep): string {
  if ("command" in step) return `Run: ${step.command}`;
  const file = formatRelativePath(step.file);
  const lines = step.lines.length === 1 ? "this line" : "these lines";
  const action = isFile(step.file)
    ? `Add ${lines} to the end of ${file}:`
    : `Create ${file} with ${lines}:`;
  return [action, ...step.lines].join("\n  ");
}
