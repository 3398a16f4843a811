import { hashInText } from "../../../base/hash_text.ts";
import type { Log } from "./log.ts";
import { findLeadingHash, isBarePrompt, type RunFlags } from "./terminal_lines.ts";

/** A hash that the user presents as their program's output, so it may get any verdict. */
export interface PrintedHash {
  readonly sha256: string;
  /** The command that ran the program; null if the text doesn't include it. */
  readonly command: string | null;
}

/** Longer text is a log, even if it has a command and a hash. */
const MAX_CHARACTERS = 8_192;

/** Matches a line that may introduce a test's expected value, rather than a program's output. */
const LABEL = /:$|(?:^|\s)(?:want|expected)(?:\s|$)/i;

const PROMPTED_COMMAND = /^(?:\S+ ){0,3}\S*[$%>❯] |^[#➜λ] /;
/** Matches a command without a prompt: it starts with a path, or runs a hash tool. */
const PLAIN_COMMAND = /^\.{0,2}[/\\]|\bsha(?:256)?sum\b|\bdgst\b/;
const isTypedCommand = (line: string) => PROMPTED_COMMAND.test(line) || PLAIN_COMMAND.test(line);

/**
 * Finds a hash that stands alone, or with its command. Returns null if Assay would have to pick:
 * the text has other hashes, several commands, or words that may say whose hash this is.
 */
export function findPrintedHash(
  lines: readonly string[],
  log: Log,
  runFlags: RunFlags,
): PrintedHash | null {
  const text = lines.join("\n");
  if (text.length > MAX_CHARACTERS || log.hashes.length > 1) return null;
  const [logged] = log.hashes;
  // The log has no hash if it follows `sha256:`, or if certutil put spaces in it.
  const hashes = lines.map((line) => findLeadingHash(line) ?? hashInText(line));
  const ofTool = hashInText(text);
  const sha256 = logged?.sha256 ?? ofTool ?? hashes.findLast((hash) => hash !== null) ?? null;
  const index = hashes.indexOf(sha256);
  if (sha256 === null || (index < 0 && sha256 !== ofTool)) return null;

  const above = index < 0 ? lines : lines.slice(0, index);
  const commands = above.filter((line) => runFlags.find(line) !== null);
  // The user may add flags after a hash. After a prompt, they belong to the next run instead.
  const [first = "", added = first.replace(/^[0-9a-f]{64}\s*/i, ""), more] =
    index === 0 ? lines : [];
  const isAdded = !more && runFlags.find(added) !== null && !PROMPTED_COMMAND.test(added);
  const command = isAdded ? added : (commands.at(-1) ?? null);
  if (commands.length > 1 && command !== above.at(-1)) return null;
  if (sha256 === ofTool) return { sha256, command };
  const isLabelled =
    logged?.isWanted ||
    LABEL.test(above.at(-1) ?? "") ||
    LABEL.test(lines[index] ?? "") ||
    (logged?.lines.length ?? 1) > 1;
  const isAlone =
    logged !== undefined &&
    lines.every((line, i) => i === index || isBarePrompt(line) || isTypedCommand(line));
  return !isLabelled && (command !== null || isAlone) ? { sha256, command } : null;
}
