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

/** Matches the quoted or escaped parts of a shell command. */
export const QUOTED_PARTS = /'[^']*'|"(?:\\.|[^"\\])*"|\\./gs;

/**
 * Replaces a placeholder in a shell command, so that the shell reads `text` literally. Adds quotes
 * only where the placeholder stands outside them.
 */
export function fillPlaceholder(command: string, placeholder: string, text: string): string {
  const parts = [...command.matchAll(QUOTED_PARTS)];
  return command.replaceAll(placeholder, (_, at: number) => {
    const around = parts.find(({ 0: part, index }) => index < at && at < index + part.length);
    if (around?.[0].startsWith("'")) return quotedWord(text).slice(1, -1);
    if (around?.[0].startsWith('"')) return text.replace(/["$`\\]/g, "\\$&");
    return shellWord(text);
  });
}
