import { once } from "node:events";
import { chmodSync } from "node:fs";
import { createServer } from "node:net";
import { createInterface } from "node:readline";
import { onTestFinished } from "vitest";
import type { Answer } from "../exam/verdict/drawn_program.ts";
import { temporaryFolder, write } from "./support.ts";

/**
 * Lets the CLI run in-process programs until the test ends. Returns a folder with one executable
 * per program, which relays its flags to this process.
 */
export async function servePrograms(programs: Record<string, (line: string) => Answer>) {
  const server = createServer((socket) => {
    const requests = createInterface(socket);
    requests.on("error", () => {}); // The CLI may kill a program at any time.
    requests.once("line", (request) => {
      const [name, ...words] = request.split(" ");
      const { code = 0, stdout = "", stderr = "" } = programs[name](words.join(" "));
      socket.end(Buffer.concat([Buffer.from(`${code} ${stderr}\n`), Buffer.from(stdout)]));
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());

  const folder = temporaryFolder();
  for (const name of Object.keys(programs)) {
    const relay = `#!/usr/bin/env bash
exec 3<>/dev/tcp/127.0.0.1/${server.address().port}
echo "${name} $*" >&3
read -r code complaint <&3
printf %s "$complaint" >&2
cat <&3
exit "$code"
`;
    chmodSync(write(folder, name, relay), 0o755);
  }
  return folder;
}
