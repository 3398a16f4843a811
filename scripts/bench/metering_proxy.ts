import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { setTimeout } from "node:timers/promises";
import type { MeteredWorker } from "./workerd_cpu.ts";

export interface Post {
  readonly url: string;
  readonly method: string;
  readonly headers: Record<string, string>;
  readonly body: Buffer<ArrayBuffer>;
}

/**
 * Forwards a job's requests to the oracle after a delay. Records each POST in `posts`, and the
 * oracle's CPU time for it in `cpu`.
 */
export async function startMeteringProxy(oracle: MeteredWorker, delayMilliseconds = 0) {
  const cpu: number[] = [];
  const posts: Post[] = [];
  const server = createServer(async (request, response) => {
    const url = oracle.url + request.url;
    const [body] = await Promise.all([buffer(request), setTimeout(delayMilliseconds)]);
    const headers = { "Content-Type": request.headers["content-type"] ?? "" };
    const post = request.method === "POST" ? { url, method: "POST", headers, body } : undefined;
    const before = oracle.cpu().own;
    const answer = await fetch(url, post);
    const text = await answer.text();
    if (post !== undefined) {
      cpu.push(oracle.cpu().own - before);
      posts.push(post);
    }
    for (const name of ["Assay-Verdict", "Content-Type"])
      response.setHeader(name, answer.headers.get(name) ?? "");
    response.writeHead(answer.status).end(text);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return { server, cpu, posts, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}
