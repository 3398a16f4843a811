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
  const quotes = quotesOf(command);
  return command.replaceAll(placeholder, (_, at: number) => {
    if (quotes[at] === "'") return quotedWord(text).slice(1, -1);
    return quotes[at] === '"' ? text.replace(/["$`\\]/g, "\\$&") : shellWord(text);
  });
}

const CLOSERS: Readonly<Record<string, string>> = { "'": "'", '"': '"', "`": "`", "(": ")" };

/**
 * Lists the quote that is open at each offset of a command: `'`, `"` or an empty string. Quoting
 * starts afresh inside a command substitution, even one in double quotes.
 */
export function quotesOf(command: string): string[] {
  const open: string[] = [];
  const quotes: string[] = [];
  for (let at = 0; at <= command.length; at++) {
    const [character, opener = ""] = [command.charAt(at), open.at(-1)];
    const quote = opener === "'" || opener === '"' ? opener : "";
    while (quotes.length <= at) quotes.push(quote);
    if (character === (opener === "#" ? "\n" : CLOSERS[opener])) open.pop();
    else if (opener === "'" || opener === "#") continue;
    else if (character === "\\") at++;
    else if (opener === '"' && command.startsWith("$(", at)) open.push(command.charAt(++at));
    else if (opener === '"' ? character === "`" : character in CLOSERS) open.push(character);
    else if (!quote && character === "#" && /\s/.test(command[at - 1] ?? " ")) open.push("#");
  }
  return quotes;
}
