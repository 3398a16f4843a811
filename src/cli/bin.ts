import { typedCommand } from "./arguments/typed_command.ts";
import { EXIT } from "./arguments/usage.ts";
import { extractUserHeaders } from "./oracles/user_headers.ts";
import { installSyncStdout } from "./output/file_stream.ts";

installSyncStdout();
for (const stream of [process.stdout, process.stderr]) {
  stream.on("error", (error: NodeJS.ErrnoException) => {
    // Ignore a reader that stops early, as in `assay … | head`.
    if (error.code === "EPIPE") return;
    process.stderr.write(`assay: can't write the output: ${error.message}\n`);
    process.exit(EXIT.noVerdict);
  });
}
const assay = typedCommand(process.env, process.argv[1]);
// Hide this variable from the program under test, which may be another assay, started differently.
delete process.env["ASSAY_COMMAND"];
extractUserHeaders(process.env);
const { main } = await import("./main.ts");
process.exitCode = await main(process.argv.slice(2), assay);
