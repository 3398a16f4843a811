import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

/** Finds the first of these programs that is in /usr/bin or on the PATH; null if none is. */
export function findExecutable(names: readonly string[]): string | null {
  const folders = ["/usr/bin", ...(process.env["PATH"] ?? "").split(delimiter)];
  const paths = names.flatMap((name) => folders.map((folder) => join(folder, name)));
  return paths.find((path) => existsSync(path)) ?? null;
}
