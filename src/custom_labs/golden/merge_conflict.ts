import { LabFileError } from "../lab_files.ts";

/** A marker has seven characters, unless git's `conflict-marker-size` attribute asks for more. */
const MARKER = /^(?:<{7,}|>{7,})(?= |$)/m;

/**
 * Matches a conflict in git's `merge` style, or in its `diff3` style, which adds the common ancestor.
 * The markers must have exactly this size, because a conflict within the ancestor has longer ones.
 */
function conflictPattern(size: number): RegExp {
  return new RegExp(
    String.raw`^<{${size}}(?: .*)?\n(?<ours>[\s\S]*?)^(?:\|{${size}}(?: .*)?\n[\s\S]*?^)?={${size}}\n(?<theirs>[\s\S]*?)^>{${size}}(?: .*)?$`,
    "gm",
  );
}

export const UNRESOLVED = "unresolved git merge conflict";

export function hasConflict(text: string): boolean {
  return MARKER.test(text);
}

/** Throws a LabFileError at the first conflict marker in a file that users edit. */
export function requireNoConflict(file: string, text: string): void {
  const at = text.search(MARKER);
  if (at < 0) return;
  const line = text.slice(0, at).split("\n").length;
  throw new LabFileError(
    `${file}:${line}: ${UNRESOLVED}; keep the lines you want, and remove the markers`,
  );
}

/** Resolves every conflict in favour of one side. Incomplete conflicts keep their markers. */
export function takeSide(text: string, side: "ours" | "theirs"): string {
  const [marker] = MARKER.exec(text) ?? [];
  return marker === undefined ? text : text.replace(conflictPattern(marker.length), `$<${side}>`);
}
