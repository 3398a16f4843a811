import { readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/**
 * `assay serve` stores its URL here, so that an exam in another terminal can link to the web UI.
 */
const ADDRESS_FILE = join(tmpdir(), `assay-serve-${process.getuid?.() ?? "user"}`);

/** Stores the URL of the local web UI until this process ends. */
export function registerWebUi(url: string): void {
  const text = `${process.pid} ${url}`;
  try {
    rmSync(ADDRESS_FILE, { force: true });
    writeFileSync(ADDRESS_FILE, text, { flag: "wx", mode: 0o600 });
  } catch {
    // Without the file, exams just print no link.
  }
  process.once("exit", () => {
    if (readAddressFile() === text) rmSync(ADDRESS_FILE, { force: true });
  });
}

/** The URL of the web UI that runs on this machine; null if none is running. */
export function localWebUiUrl(): string | null {
  const [, pid, url = ""] = /^(\d+) (http:\/\/[\da-f.:[\]]+)$/.exec(readAddressFile()) ?? [];
  try {
    process.kill(Number(pid), 0);
    return url;
  } catch {
    return null;
  }
}

/** Returns "" if the file is missing or belongs to another user. */
function readAddressFile(): string {
  try {
    const user = process.getuid?.();
    const isOwn = user === undefined || statSync(ADDRESS_FILE).uid === user;
    return isOwn ? readFileSync(ADDRESS_FILE, "utf8") : "";
  } catch {
    return "";
  }
}
