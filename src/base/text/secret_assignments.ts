/** Finds assignments such as `API_TOKEN=…` at the start of a shell command. */

const WORD = String.raw`(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|\$\([^)]*\)|[^\s;&|'"\\])*`;
/** Sticky, so that the matches end at the first word that is neither an assignment nor `env`. */
const ASSIGNMENT = new RegExp(String.raw`((?:\s|\\\n)*(?:env\s+)?)([a-z_]\w*)=(${WORD})`, "gisy");
const SECRET_NAME = /(TOKEN|SECRET|PASSWORD|KEY)$/i;

/**
 * Replaces the values that may be secrets with variables, so that a printed command still runs once
 * they are set. `variableFor` chooses the variable. A value that starts with `$` stays.
 */
export function withoutSecretAssignments(
  command: string,
  variableFor = (name: string, _value: string) => name,
): string {
  return command.replace(ASSIGNMENT, (whole, before: string, name: string, value: string) =>
    SECRET_NAME.test(name) && !/^$|^"?\$/.test(value)
      ? before + formatSecretAssignment(name, variableFor(name, value))
      : whole,
  );
}

export function formatSecretAssignment(name: string, variable: string): string {
  return `${name}="$${variable}"`;
}

/** Whether a word of a command sets a secret from a variable. */
export function isSecretAssignment(word: string): boolean {
  return SECRET_NAME.test(/^(\w+)="\$\w+"$/.exec(word)?.[1] ?? "");
}
