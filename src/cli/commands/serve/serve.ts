import { DEFAULT_PORT } from "../../../report/text_parts/local_commands.ts";
import { integerOption, readCommandLine } from "../../arguments/options.ts";
import { EXIT, type Invocation, notice, UsageError } from "../../arguments/usage.ts";
import { labFolderOf } from "../../lab_folder/lab_option.ts";
import { serveLabFolders } from "../../lab_folder/open_folder.ts";
import { superviseOracle } from "../../oracles/supervise.ts";
import { isShared, parseHost } from "./host_option.ts";

export async function run(call: Invocation): Promise<number> {
  const commandLine = readCommandLine(call, ["host", "port", "lab"], { repeated: ["lab"] });
  const hostText = commandLine.text("host");
  const host = hostText === undefined ? undefined : await parseHost(hostText);
  const port = integerOption(commandLine, "port", DEFAULT_PORT, 0, 65_535);
  const folders = commandLine.all("lab").map(folderOf);
  const labs = folders.length === 0 ? undefined : await serveLabFolders(folders);
  notice("starting ...");
  const { startOracle } = await import("../../oracles/local_oracle.ts");
  const oracle = await startOracle({
    host,
    port,
    labs,
    bindings: { REQUEST_LOG: host !== undefined },
    warn: printWarning,
  });
  const shutdown = takeOverSigterm();
  if (host !== undefined && isShared(host)) {
    notice(`listening on ${host}, so other machines can connect; there is no login`);
  }
  process.stdout.write(`the oracle answers at ${oracle.url}\n`);
  await superviseOracle(oracle, shutdown, printWarning);
  return EXIT.match;
}

/**
 * Resolves on SIGTERM. Replaces Miniflare's listener, which would exit at once and drop the running
 * requests. Miniflare still handles Ctrl-C that way.
 */
function takeOverSigterm(): Promise<void> {
  // Keep listening, because `timeout` and wrapper scripts can deliver the signal twice.
  return new Promise((resolve) => process.removeAllListeners("SIGTERM").on("SIGTERM", resolve));
}

function printWarning(warning: string): void {
  notice(`warning: ${warning}`);
}

function folderOf(lab: string): string {
  const folder = labFolderOf(lab);
  if (folder !== null) return folder;
  throw new UsageError(`--lab ${lab} isn't a custom lab's folder; built-in labs are always served`);
}
