/// <reference lib="esnext.disposable" preserve="true" />
import { existsSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { NODE_PROBLEM } from "./old_node.js";

/** `assay/miniflare`: starts the oracle of `assay serve` from a test. */

export interface ServeOptions {
  /** The port on 127.0.0.1. The default, 0, picks a free one. */
  readonly port?: number | undefined;
  /** Custom lab folders. Each is served under its folder's name. */
  readonly labs?: readonly string[] | undefined;
}

export interface RunningOracle extends AsyncDisposable {
  /** Such as `http://127.0.0.1:40237`, without a trailing slash. */
  readonly url: string;
  /** Stops the oracle. Until then it keeps the process alive, like any server. */
  stop(): Promise<void>;
}

/** Starts an oracle under Miniflare, which must be installed. It never outlives this process. */
export async function serve(options: ServeOptions = {}): Promise<RunningOracle> {
  // Assay's other modules are imported after this check, because an old Node rejects them with a
  // SyntaxError.
  if (NODE_PROBLEM !== null) throw new Error(NODE_PROBLEM);
  const { port, folders } = readOptions(options);
  const { serveLabFolders } = await import("./lab_folder/open_folder.ts");
  const labs = folders.length === 0 ? undefined : await serveLabFolders(folders, { isQuiet: true });
  const { startOracle } = await import("./oracles/local_oracle.ts");
  const { url, stop } = await startOracle({ port, labs, isEmbedded: true });
  return { url, stop, [Symbol.asyncDispose]: stop };
}

/** Validates the options, since JavaScript callers have no type checks. Throws a TypeError. */
function readOptions(options: ServeOptions): { port: number; folders: string[] } {
  if (typeof options !== "object") refuse("expected options, such as { port: 8787 }");
  const { port = 0, labs = [], ...others } = options;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) refuse(`unknown option ${unknown}; expected port or labs`);
  if (!Number.isInteger(port) || port < 0 || port > 65_535)
    refuse(`port is ${JSON.stringify(port)}; expected a number from 0 to 65535`);
  if (!Array.isArray(labs)) refuse("labs must be an array of folders");
  const missing = labs.filter((lab) => typeof lab !== "string" || !isFolder(lab));
  if (missing.length > 0) refuse(`${JSON.stringify(missing[0])} in labs isn't a folder`);
  // Make the paths absolute: files are read on each request, and a test may change directory.
  return { port, folders: labs.map((lab) => resolve(lab)) };
}

/** files.ts has this too, but an old Node can't import that module. */
function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

function refuse(issue: string): never {
  throw new TypeError(`serve: ${issue}`);
}
