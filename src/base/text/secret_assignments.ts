/** Finds assignments such as `API_TOKEN=…` in a shell command. */

const NAME = String.raw`\w*(?:TOKEN|SECRET|PASSWORD|KEY)`;
const QUOTED = String.raw`'[^']*'|"(?:\\.|[^"\\])*"`;
const VALUE = String.raw`(?:${QUOTED}|\\.|\$\([^)]*\)|[^\s;&|()'"\\])*`;
const PART = new RegExp(String.raw`(?<![^\s;&|(\x60])(${NAME})=(${VALUE})|${QUOTED}|\\.`, "gis");
const FROM_VARIABLE = new RegExp(String.raw`^\W*${NAME}="\$(\w+|\{\w+:\?\})"\W*$`, "i");
/** No value, a variable, or a path that Assay fills in. */
const NO_SECRET = /^$|^"?\$|\{(dump|input)\}/;

/**
 * Replaces the values that may be secrets with variables, so that a printed command still runs once
 * they are set. `variableFor` chooses the variable.
 */
export function withoutSecretAssignments(
  command: string,
  variableFor = (name: string, _value: string) => name,
): string {
  return command.replace(PART, (part, name: string | undefined, value: string) => {
    if (name !== undefined)
      return NO_SECRET.test(value) ? part : formatSecretAssignment(name, variableFor(name, value));
    if (part.startsWith("\\")) return part;
    // A quoted string may be a command too, as after `sh -c`.
    return part[0] + withoutSecretAssignments(part.slice(1, -1), variableFor) + part[0];
  });
}

/** With `:?`, a shell refuses the command if the variable is unset, instead of running another test. */
export function formatSecretAssignment(name: string, variable: string): string {
  return `${name}="\${${variable}:?}"`;
}

/** Whether a word of a command sets a secret from a variable. */
export function isSecretAssignment(word: string): boolean {
  return FROM_VARIABLE.test(word);
}
