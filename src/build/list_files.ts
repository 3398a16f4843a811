import { hash } from "node:crypto";
import { readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { join, sep } from "node:path";
import type { FilePattern } from "../diagnose/recorded/file_pattern.ts";
import { LabFileError, type ListedFile } from "../diagnose/recorded/lab_files.ts";
import { isLfsPointer } from "../diagnose/recorded/recorded_lab.ts";

/** Finds the files in a lab's folder that match any pattern. Follows links, but throws a LabFileError if one leaves the folder. */
export function listFiles(folder: string, patterns: readonly FilePattern[]): ListedFile[] {
  const root = join(realpathSync(folder), sep);
  const listed: ListedFile[] = [];
  /** `above` has the real paths of the ancestor folders, to detect symlink cycles. */
  const visit = (prefix: string, above: readonly string[]): void => {
    const real = withReadErrors(prefix, () => realpathSync(root + prefix));
    if (above.includes(real)) return;
    for (const entry of withReadErrors(prefix, () => readdirSync(real, { withFileTypes: true }))) {
      const path = prefix + entry.name;
      const file = root + path;
      const isLink = entry.isSymbolicLink();
      const target = isLink
        ? withReadErrors(path, () => statSync(file, { throwIfNoEntry: false }))
        : entry;
      const isFolder = target?.isDirectory();
      if (!patterns.some((one) => (isFolder ? one.reaches(path) : one.matches(path)))) continue;
      if (!isFolder && !target?.isFile()) {
        throw new LabFileError(`${path}: a broken link or a special file; expected a plain one`);
      }
      if (isLink && !join(realpathSync(file), sep).startsWith(root)) {
        throw new LabFileError(
          `${path}: this link leads outside the lab's folder; expected a path within it`,
        );
      }
      if (isFolder) visit(`${path}/`, [...above, real]);
      else {
        const bytes = withReadErrors(path, () => readFileSync(file));
        if (isLfsPointer(bytes))
          throw new LabFileError(`${path}: a Git LFS pointer; run git lfs pull`);
        listed.push({ path, size_bytes: bytes.length, sha256: hash("sha256", bytes) });
      }
    }
  };
  visit("", []);
  return listed;
}

function withReadErrors<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    const why = path.includes("\ufffd") ? "its name isn't UTF-8" : (error as Error).message;
    throw new LabFileError(`${path} can't be read: ${why}`);
  }
}
