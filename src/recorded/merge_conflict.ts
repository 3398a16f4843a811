import { LabFileError } from "./lab_files.ts";

const MARKER = /^(?:<{7}|>{7})(?: |$)/m;

/** A conflict in git's `merge` style, or in its `diff3` style, which adds the common ancestor. */
const CONFLICT =
  /^<{7}(?: .*)?\n(?<ours>[\s\S]*?)^(?:\|{7}(?: .*)?\n[\s\S]*?^)?={7}\n(?<theirs>[\s\S]*?)^>{7}(?: .*)?$/gm;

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
  return text.replace(CONFLICT, `$<${side}>`);
}
