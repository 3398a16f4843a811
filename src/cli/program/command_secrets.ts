import {
  formatSecretAssignment,
  withoutSecretAssignments,
} from "../../base/text/secret_assignments.ts";

/** Keeps the token in `--program 'API_TOKEN=… ./adapter'` out of everything but the program. */

const COMMAND_OPTION = /^--(program|reference)(=|$)/;

/** The assignments as the user typed them, by the text that stands in for them. */
const typedAssignments = new Map<string, string>();

/** Removes the secrets from the commands in a command line, before any command can print them. */
export function extractCommandSecrets(args: readonly string[]): string[] {
  typedAssignments.clear();
  // Another value of the same name gets `$API_TOKEN_2`, so that each program gets its own back.
  const variableFor = (name: string, value: string): string => {
    for (let count = 1; ; count++) {
      const variable = count === 1 ? name : `${name}_${count}`;
      const [shown, typed] = [formatSecretAssignment(name, variable), `${name}=${value}`];
      const isTaken = (typedAssignments.get(shown) ?? typed) !== typed;
      if (isTaken || args.some((word) => word.includes(shown))) continue;
      typedAssignments.set(shown, typed);
      return variable;
    }
  };
  const end = args.includes("--") ? args.indexOf("--") : args.length;
  return args.map((word, i) => {
    const [option = ""] = COMMAND_OPTION.exec(word) ?? [];
    const isCommand = option.endsWith("=") || /^--(program|reference)$/.test(args[i - 1] ?? "");
    if (i >= end || !isCommand) return word;
    return option + withoutSecretAssignments(word.slice(option.length), variableFor);
  });
}

/** Puts the secrets back into a command that is about to run. */
export function withCommandSecrets(command: string): string {
  let restored = command;
  for (const [shown, typed] of typedAssignments) restored = restored.replaceAll(shown, () => typed);
  return restored;
}
