import { connect } from "node:net";
import { LABS } from "../../src/labs/index.ts";
import type { DeepRun } from "../exam/deep_part.ts";
import { printRow } from "../exam/table.ts";

/**
 * Sends a request as raw bytes, then closes the sending side. Returns the response's status line.
 */
function rawRequest(origin: string, request: string): Promise<string> {
  const { hostname, port } = new URL(origin);
  return new Promise((resolve, reject) => {
    let response = "";
    const socket = connect({ host: hostname, port: Number(port), allowHalfOpen: true });
    socket.setEncoding("latin1");
    socket.on("data", (chunk) => {
      response += chunk;
    });
    socket.on("close", () => resolve(response.split("\r\n")[0] ?? ""));
    socket.on("error", reject);
    socket.setTimeout(10_000, () => socket.destroy(new Error("no response in 10 s")));
    socket.end(request, "latin1");
  });
}

/** Sends truncated or badly framed uploads. Each must get status 400. */
export async function examineUploads({ tally, origin }: DeepRun): Promise<void> {
  const { host } = new URL(origin);
  const head = `POST /v1/labs/${LABS[0].id}/verify?scenario=A HTTP/1.1\r\nHost: ${host}\r\nConnection: close\r\n`;
  const uploads = {
    "a body shorter than its Content-Length": `${head}Content-Length: 100\r\n\r\nabc`,
    "a Content-Length of 2^63": `${head}Content-Length: 9223372036854775808\r\n\r\nabc`,
    "a chunk size that is not a number": `${head}Transfer-Encoding: chunked\r\n\r\nzz\r\n`,
    "a truncated chunk": `${head}Transfer-Encoding: chunked\r\n\r\n10\r\nabc`,
  };
  for (const [name, request] of Object.entries(uploads)) {
    const status = await rawRequest(origin, request);
    const isRefused = tally.check(status.startsWith("HTTP/1.1 400"), `${name}: ${status}`);
    printRow(isRefused ? "rejected" : "NOT REJECTED", [name]);
  }
}
