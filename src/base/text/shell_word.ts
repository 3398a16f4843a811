/** Quotes text as a single shell argument. */
export function quotedWord(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}

/** Like {@link quotedWord}, but only quotes if needed. */
export function shellWord(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : quotedWord(text);
}

/** Turns a file name into a shell argument that can't be mistaken for an option. */
export function fileWord(name: string): string {
  return shellWord(/^-./.test(name) ? `./${name}` : name);
}

/**
 * Replaces a placeholder in a shell command, so that the shell reads `text` literally. Adds quotes
 * only where the placeholder stands outside them.
 */
export function fillPlaceholder(command: string, placeholder: string, text: string): string {
  return command.replaceAll(placeholder, (_, at: number) => {
    const opener = findOpener(command.slice(0, at));
    if (opener === "'") return quotedWord(text).slice(1, -1);
    return opener === '"' ? text.replace(/["$`\\]/g, "\\$&") : shellWord(text);
  });
}

const CLOSERS: Readonly<Record<string, string>> = { "'": "'", '"': '"', "`": "`", "(": ")" };

/**
 * Finds the innermost quote or parenthesis that is still open at the end of `start`. Quoting starts
 * afresh inside a command substitution, even one in double quotes.
 */
function findOpener(start: string): string | undefined {
  const open: string[] = [];
  for (let at = 0; at < start.length; at++) {
    const [character, opener] = [start.charAt(at), open.at(-1)];
    if (character === CLOSERS[opener ?? ""]) open.pop();
    else if (opener === "'") continue;
    else if (character === "\\") at++;
    else if (opener === '"' && start.startsWith("$(", at)) open.push(start.charAt(++at));
    else if (opener === '"' ? character === "`" : character in CLOSERS) open.push(character);
  }
  return open.at(-1);
}
