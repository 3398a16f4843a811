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
