import type { RunFailure } from "../../exam/exam.ts";
import { SHELL } from "../../exam/executions/ending.ts";
import type { ProcessEnd } from "../../exam/executions/process_end.ts";
import { IS_WINDOWS, withCmdAdvice } from "./process/windows_command.ts";
import { notExecutableHint, notFoundHint, shellSyntaxError } from "./program_command.ts";

/** A shell's exit code for a command that it can't parse. */
const SYNTAX_ERROR_CODE = 2;

/** Refines a run failure by checking locally for a missing file, or a syntax error in `command`. */
export function withShellAdvice(
  failure: RunFailure,
  { code }: ProcessEnd,
  command: string,
  args: string,
): RunFailure {
  if (IS_WINDOWS) return withCmdAdvice(failure);
  if (failure.kind === "not-started") {
    const remedy = code === SHELL.notFound ? notFoundHint(command) : notExecutableHint(command);
    return remedy === null ? failure : { ...failure, message: `${failure.message}; ${remedy}` };
  }
  const syntaxError = code === SYNTAX_ERROR_CODE ? cachedSyntaxError(command, args) : null;
  if (syntaxError === null) return failure;
  return {
    ...failure,
    kind: "not-started",
    message: `the shell can't parse the command: ${syntaxError}`,
  };
}

const syntaxErrors = new Map<string, string | null>();

/** The syntax error in a command, if any. Checked once per command, whatever its arguments are. */
function cachedSyntaxError(command: string, args: string): string | null {
  const known = syntaxErrors.get(command);
  if (known !== undefined) return known;
  const syntaxError = shellSyntaxError(`${command} ${args}`);
  syntaxErrors.set(command, syntaxError);
  return syntaxError;
}
