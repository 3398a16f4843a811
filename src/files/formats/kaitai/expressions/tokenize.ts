export interface Token {
  readonly kind: "number" | "float" | "text" | "pattern" | "name" | "sign" | "end";
  readonly text: string;
}

const TOKEN_PATTERNS = [
  ["float", /\d[\d_]*(?:\.\d[\d_]*(?:[eE][-+]?\d+)?|[eE][-+]?\d+)/y],
  ["number", /0[xX][\da-fA-F_]+|0[bB][01_]+|0[oO][0-7_]+|\d[\d_]*/y],
  ["pattern", /f"(?:\\[\s\S]|[^"\\])*"/y],
  ["text", /"(?:\\[\s\S]|[^"\\])*"|'[^']*'/y],
  ["name", /[A-Za-z_]\w*/y],
  ["sign", /::|<<|>>|<=|>=|==|!=|[-+*/%|^&~<>?:.,()[\]]/y],
] as const;

/** Splits an expression into tokens. Throws on an unexpected character. */
export function tokenize(source: string): Token[] {
  const tokens: Token[] = [];
  let at = 0;
  for (;;) {
    while (/\s/.test(source[at] ?? "")) at++;
    if (at >= source.length) break;
    const token = tokenAt(source, at);
    if (token === null) throw new Error(`unexpected ${JSON.stringify(source[at])}`);
    tokens.push(token);
    at += token.text.length;
  }
  tokens.push({ kind: "end", text: "" });
  return tokens;
}

function tokenAt(source: string, at: number): Token | null {
  for (const [kind, pattern] of TOKEN_PATTERNS) {
    pattern.lastIndex = at;
    const match = pattern.exec(source);
    if (match !== null) return { kind, text: match[0] };
  }
  return null;
}

const ESCAPES: Readonly<Record<string, string>> = {
  a: "\x07",
  b: "\b",
  t: "\t",
  n: "\n",
  v: "\v",
  f: "\f",
  r: "\r",
  e: "\x1b",
};

/** Removes the quotes. Only double quotes allow escapes. */
export function parseStringLiteral(text: string): string {
  const inside = text.slice(1, -1);
  return text.startsWith("'") ? inside : unescaped(inside);
}

export function unescaped(text: string): string {
  return text.replace(
    /\\(?:u([\da-fA-F]{4})|x([\da-fA-F]{2})|([0-7]{1,3})|([\s\S]))/g,
    (_, unicode, hex, octal, other) => {
      if (other !== undefined) return ESCAPES[other] ?? other;
      const code = octal === undefined ? `0x${unicode ?? hex}` : `0o${octal}`;
      return String.fromCharCode(Number(code));
    },
  );
}
