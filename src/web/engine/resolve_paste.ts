import { HEX_DUMP } from "../../base/pasted/hex_dump.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import { recogniseLab } from "../../diagnose/recognition/recognise.ts";
import { REGISTRY } from "../../labs/registry.ts";
import type { LabPreview, ServedPreview } from "../../report/links/lab_previews.ts";
import { defaultSubject, fragmentOf, type Subject } from "../../report/links/page_url.ts";
import type { Paste } from "../model/paste/read_paste.ts";
import { casesOfCommand, chooseLabForText, labOfCommand } from "../model/run_command.ts";
import { chooseInLog, type LogDecision } from "./log_choices.ts";
import { chooseLabByHash, hashOfFlags } from "./run_hash.ts";

/** Describes the state of the page at the moment of a paste. */
export interface PasteContext {
  /** Custom labs come first. */
  readonly labs: readonly (LabPreview | ServedPreview)[];
  readonly lab: LabPreview | ServedPreview;
  /** Whether that lab's own page is open, rather than the home page. */
  readonly isLabOpen: boolean;
  /** The run that the user or a link chose. */
  readonly chosen: Subject | null;
  /** Whether the text is being typed. If so, it is never taken as a dump. */
  readonly isTyped: boolean;
}

/** What to do with pasted text. A null subject means that the text specifies no run. */
export type PasteAction =
  | Extract<Paste, { kind: "link" | "run-log" | "flags" }>
  | { readonly kind: "hash"; readonly sha256: string; readonly subject: Subject | null }
  | { readonly kind: "listing"; readonly dump: Uint8Array; readonly subject: Subject | null }
  | { readonly kind: "dump"; readonly subject: Subject | null }
  | LogDecision;

/** A line that starts with a few digits more or fewer than a hash has. */
const NEAR_HASH = /^[ \t]*([0-9a-f]{60,63}|[0-9a-f]{65,68})(?!\S)/im;

/** Completes `readPaste` with what only the labs know. Throws a user-facing error for bad text. */
export async function resolvePaste({
  text,
  paste,
  context: given,
}: {
  readonly text: string;
  readonly paste: Exclude<Paste, { kind: "link" | "run-log" }>;
  readonly context: PasteContext;
}): Promise<PasteAction> {
  const context = /(^|\s)-/.test(text) ? await withAllFlags(given) : given;
  const lab = chooseLabForText(text, context.lab, context.labs);
  const subjectOf = async (command: string | null, inLab = lab) =>
    command === null
      ? null
      : (await hashOfFlags({ lab: "total" in inLab ? inLab : inLab.id, text: command })).subject;
  if (paste.kind === "hash") {
    const { sha256, command: flags } = paste;
    const hashLab =
      flags === null
        ? lab
        : await chooseLabByHash({ line: text, flags }, [sha256], lab, context.labs);
    return { kind: "hash", sha256, subject: await subjectOf(flags, hashLab) };
  }
  if (paste.kind === "listing" && paste.isPlain && "total" in lab) {
    // Plain hex may be what a custom lab's program writes, so don't decode it.
    return resolvePaste({ text, paste: { kind: "other" }, context });
  }
  const dump = context.isTyped ? null : await readAsDump(text, paste, context);
  if (dump !== null) return dump;
  const digits = paste.kind === "flags" || paste.kind === "other" ? NEAR_HASH.exec(text)?.[1] : "";
  if (digits) throw new Error(`This hash has ${digits.length} hex digits, but a SHA-256 has 64.`);
  switch (paste.kind) {
    case "flags":
      return paste;
    case "listing": {
      const { decoded, command } = paste;
      if (!(decoded instanceof Uint8Array)) {
        const { line, column, message } = decoded;
        throw new Error(
          `This hex listing can't be decoded: line ${line}, column ${column}: ${message}.`,
        );
      }
      return { kind: "listing", dump: decoded, subject: await subjectOf(command) };
    }
    case "log":
      return chooseInLog(paste, { ...context, lab });
    case "other":
      throw new Error("Found no flags, SHA-256 hash or hex listing in this text.");
  }
}

/** Lists all cases of the custom lab on screen, since pasted flags may match any of them. */
async function withAllFlags(context: PasteContext): Promise<PasteContext> {
  if (!("total" in context.lab)) return context;
  const lab = await (await import("./served_labs.ts")).withAllCases(context.lab);
  return {
    ...context,
    lab,
    labs: context.labs.map((other) => (other.id === lab.id ? lab : other)),
  };
}

/** Takes the text as a custom lab's dump or case name, or as an encoded built-in dump. */
async function readAsDump(
  text: string,
  paste: Paste,
  context: PasteContext,
): Promise<PasteAction | null> {
  const { lab, labs, chosen } = context;
  const bytes = utf8Bytes(text);
  const served = labs.filter((preview) => "total" in preview).map(({ id }) => id);
  if (served.length > 0) {
    const { inspectServedDumps } = await import("./served_labs.ts");
    const run = chosen ?? defaultSubject(lab.id);
    const { isExpected, named, sample } = await inspectServedDumps(served, run, text);
    if (named !== null)
      return { kind: "link", fragment: fragmentOf({ subject: defaultSubject(lab.id, named) }) };
    if (isExpected) return { kind: "dump", subject: null };
    if ("total" in lab && mayBeCustomDump(text, paste, sample, context)) {
      return { kind: "dump", subject: run };
    }
  }
  // Encoded dumps have no spaces, but some of their lines may look like hashes.
  const mayBeEncoded = paste.kind === "other" || (paste.kind === "log" && !text.includes(" "));
  const isBuiltIn = mayBeEncoded && (await recogniseLab(bytes, REGISTRY)) !== null;
  return isBuiltIn ? { kind: "dump", subject: null } : null;
}

/**
 * Whether the text may be a wrong dump of the custom lab on screen. `sample` is one of its expected
 * dumps; null unless they are text.
 */
function mayBeCustomDump(
  text: string,
  paste: Paste,
  sample: string | null,
  { lab, labs, isLabOpen }: PasteContext,
): boolean {
  switch (paste.kind) {
    case "flags":
      return (
        isLabOpen && casesOfCommand(text, lab.scenarios).length === 0 && !labOfCommand(text, labs)
      );
    case "listing":
      return sample !== null && (isLabOpen || HEX_DUMP.fits(sample));
    case "log": {
      const recorded = new Set(lab.scenarios.map(({ sha256 }) => sha256));
      const hasChecksums = /[0-9a-f]{16}/i.test(sample ?? "");
      return hasChecksums && !paste.hashes.some(({ sha256 }) => recorded.has(sha256));
    }
    default:
      return isLabOpen || sample !== null;
  }
}
