import { cacheKey } from "./planted_builds.ts";

/**
 * A textual mutator for gofmt-formatted Go. A mutant has one token changed, or one simple statement
 * deleted. It isn't checked, so it may not compile.
 */

export interface GoMutant {
  /** Depends on neither comments nor line numbers, so editing those keeps the seeded sample. */
  readonly key: string;
  readonly file: string;
  /** The enclosing function, as `Type.method` or `function`, or else the name being declared. */
  readonly owner: string;
  /** The changed line before and after, without its comment. */
  readonly before: string;
  readonly after: string;
  /** The whole mutated file. */
  readonly text: string;
}

// biome-ignore format: one line for each kind of token
const REPLACEMENTS = new Map(Object.entries({
  "==": "!=", "!=": "==", "<": ">=", ">=": "<", ">": "<=", "<=": ">",
  "&&": "||", "||": "&&", "!": "", true: "false", false: "true",
  "+": "-", "-": "+", "++": "--", "--": "++", "+=": "-=", "-=": "+=", "/": "*", "%": "/",
  "^": "|", "|": "&", "<<": ">>", ">>": "<<", min: "max", max: "min",
}));

/** A comparison also gets an off-by-one mutant. */
const BOUNDARIES = new Map(Object.entries({ "<": "<=", "<=": "<", ">": ">=", ">=": ">" }));

const COMMENT_OR_STRING = /\/\/.*|\/\*[\s\S]*?\*\/|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|`[^`]*`/g;
const TOKEN = /\w+|<<|>>|&&|\|\||\+\+|--|[-+*/%^|&<>=!:]=?/g;
const FUNCTION = /^func (?:\(\w+ \*?(\w+)[^)]*\) )?(\w+)/;
/** An assignment, increment or call that fits on its line, or a bare jump. */
const SIMPLE_STATEMENT = /^([\w.*[\]]+( [-+]?= .*[^{(,]|\+\+|--|\(.*\))|return|continue|break)$/;

export function listMutants(file: string, source: string): GoMutant[] {
  const lines = source.split("\n");
  const occurrences = new Map<string, number>();
  let enclosing: string | undefined;
  return maskCommentsAndStrings(source).flatMap((masked, row) => {
    const signature = FUNCTION.exec(masked);
    if (signature !== null) enclosing = signature.slice(1).filter(Boolean).join(".");
    else if (/^\S/.test(masked)) enclosing = undefined;
    const owner = enclosing ?? /(?:(?:const|var) )?(\w+)/.exec(masked)?.[1] ?? "";
    const code = (lines[row] as string).slice(0, masked.length);
    const isDeletable = enclosing !== undefined && SIMPLE_STATEMENT.test(masked.trim());
    return [...changeTokens(code, masked), ...(isDeletable ? [""] : [])].map((changed) => {
      const [before, after] = [squeeze(code), squeeze(changed)];
      const change = cacheKey([file, owner, before, after]);
      occurrences.set(change, (occurrences.get(change) ?? 0) + 1);
      const key = `${change.slice(0, 8)}-${occurrences.get(change)}`;
      return { key, file, owner, before, after, text: lines.with(row, changed).join("\n") };
    });
  });
}

/** Returns the lines with comments blanked and strings filled. The code keeps its columns. */
function maskCommentsAndStrings(source: string): string[] {
  const mask = (text: string) => text.replace(/./g, text.startsWith("/") ? " " : '"');
  return source
    .replace(COMMENT_OR_STRING, mask)
    .split("\n")
    .map((line) => line.trimEnd());
}

function changeTokens(code: string, masked: string): string[] {
  return [...masked.matchAll(TOKEN)].flatMap(({ 0: token, index }) =>
    findReplacements(token).map(
      (replacement) => code.slice(0, index) + replacement + code.slice(index + token.length),
    ),
  );
}

function findReplacements(token: string): string[] {
  if (/^(\d+|0x[\dA-F]+)$/i.test(token)) return [String(BigInt(token) + 1n)];
  return [REPLACEMENTS, BOUNDARIES].flatMap((table) => table.get(token) ?? []);
}

function squeeze(code: string): string {
  return code.trim().replace(/\s+/g, " ");
}
