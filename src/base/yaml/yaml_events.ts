import { EVENT_ID, type Event, parseEvents, YAMLException } from "js-yaml";
import { explainYamlError, MAX_YAML_DEPTH } from "./yaml_errors.ts";

/** The YAML parser's output. The events' offsets refer to `text`, which has the original lines. */
export interface YamlEvents {
  readonly text: string;
  readonly events: readonly Event[];
}

/** Parses any number of documents. For an error, calls `refuse` with its cause in plain words. */
export function parseYaml(
  text: string,
  refuse: (line: number, message: string) => never,
): YamlEvents {
  try {
    return parseWithAlignedBrackets(text);
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;
    const { buffer = text, position = 0 } = error.mark ?? {};
    const { at, words } = explainYamlError(error.reason, buffer, position);
    return refuse(buffer.slice(0, at).split("\n").length, `invalid YAML: ${words}`);
  }
}

/**
 * Matches before a `]` or `}` that starts a line. The first line of a block scalar is excluded,
 * because it sets the indentation of the rest.
 */
const CLOSING_BRACKET = /(?=[\]}])(?<=\n *)(?<!\s[|>][-+]?(?:[ \t]+#.*|[ \t]*)\r?\n\s*)/g;

/** Also accepts a closing bracket in its key's column. People put it there, but YAML forbids it. */
function parseWithAlignedBrackets(text: string): YamlEvents {
  try {
    return parseExactly(text);
  } catch (error) {
    const offset = error instanceof YAMLException ? error.mark?.position : undefined;
    if (offset === undefined || !/[\]}]/.test(text.charAt(offset))) throw error;
  }
  // Only the parser knows which brackets are inside scalars. So indent all, and then spare those.
  const indented = parseExactly(text.replace(CLOSING_BRACKET, " "));
  const isInScalar = new Uint8Array(indented.text.length);
  for (const event of indented.events)
    if (event.type === EVENT_ID.SCALAR) isInScalar.fill(1, event.valueStart, event.valueEnd);
  let added = 0;
  const spared = text.replace(CLOSING_BRACKET, (_, at) => (isInScalar[at + added++] ? "" : " "));
  return spared === indented.text ? indented : parseExactly(spared);
}

function parseExactly(text: string): YamlEvents {
  return { text, events: parseEvents(sanitize(text), { maxDepth: 2 * MAX_YAML_DEPTH }) };
}

/**
 * Replaces characters that trip the parser. Offsets don't change, so scalars are still read from the
 * original. The parser rejects control characters, which a description in another code page may
 * contain, and mistakes tabs inside `{ }` for indentation.
 */
function sanitize(text: string): string {
  const printable = text.replace(/[^\P{Cc}\t\n\r]|[\ud800-\udfff\ufffe\uffff]/gu, "_");
  if (!text.includes("\t")) return printable;
  return printable.replace(/[^\t\n ].*/g, (line) => line.replaceAll("\t", " "));
}
