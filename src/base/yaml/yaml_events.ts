import { EVENT_ID, type Event, parseEvents, YAMLException } from "js-yaml";
import { refuse } from "./layout_error.ts";
import { explainYamlError, MAX_YAML_DEPTH } from "./yaml_errors.ts";

/** The YAML parser's output. The events' offsets refer to `text`. */
export interface YamlEvents {
  readonly text: string;
  readonly events: readonly Event[];
}

/**
 * Replaces characters that trip the parser, without changing offsets. It rejects control
 * characters, which a description in another code page may contain, and mistakes tabs inside `{ }`
 * for indentation.
 */
function sanitize(text: string): string {
  return text
    .replace(/[^\P{Cc}\t\n\r]|[\ud800-\udfff\ufffe\uffff]/gu, "_")
    .replace(/[^\t\n ].*/g, (line) => line.replaceAll("\t", " "));
}

/** Parses a file. Throws a LayoutError that says in plain words what is wrong. */
export function yamlEvents(file: string, text: string, isIndented = false): YamlEvents {
  let events: Event[];
  try {
    events = parseEvents(sanitize(text), { maxDepth: 2 * MAX_YAML_DEPTH });
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;
    const offset = error.mark?.position ?? 0;
    // Retry with closing brackets indented. People align them with their key, which YAML forbids.
    if (!isIndented && /[\]}]/.test(text.charAt(offset))) {
      return yamlEvents(file, text.replace(/^(?= *[\]}])/gm, " "), true);
    }
    const { at, words } = explainYamlError(error.reason, text, offset);
    refuse({ file, line: text.slice(0, at).split("\n").length }, `invalid YAML: ${words}`);
  }
  if (events.findLastIndex(({ type }) => type === EVENT_ID.DOCUMENT) > 0) {
    const line = text.split("\n").findLastIndex((lineText) => /^(---|\.\.\.)/.test(lineText)) + 1;
    refuse({ file, line }, "a second document begins here; use one file per layout");
  }
  return { text, events };
}
