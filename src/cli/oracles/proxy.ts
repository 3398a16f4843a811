import type { IncomingMessage } from "node:http";
import { Readable } from "node:stream";
import { notice } from "../usage.ts";

/** The proxy that curl would take for a URL's protocol; null if there is none. Like curl, it ignores HTTP_PROXY in upper case. */
export function proxyFor(protocol: string, env: NodeJS.ProcessEnv): string | null {
  const { http_proxy, https_proxy, HTTPS_PROXY, all_proxy, ALL_PROXY } = env;
  const specific = protocol === "https:" ? https_proxy || HTTPS_PROXY : http_proxy;
  const proxy = specific || all_proxy || ALL_PROXY;
  if (!proxy) return null;
  return proxy.includes("://") ? proxy : `http://${proxy}`;
}

/** Loaded on demand: importing it also loads Node's whole `fetch`, which commands without an endpoint don't need. */
const loadHttp = () => process.getBuiltinModule("node:http");

/** Set on the first request, since a command talks to only one oracle. */
let hasProxy: boolean | undefined;

/** `fetch` through the environment's proxy, if there is one. */
export function fetchWithProxy(url: string, init: RequestInit): Promise<Response> {
  const { protocol } = new URL(url);
  hasProxy ??= configureProxy(protocol);
  return hasProxy && protocol === "http:" ? fetchWithoutTunnel(url, init) : fetch(url, init);
}

/** Returns whether it has set a proxy. The notices don't quote its URL, which may hold a password. */
function configureProxy(protocol: string): boolean {
  const { no_proxy, NO_PROXY, NODE_USE_ENV_PROXY } = process.env;
  const proxy = proxyFor(protocol, process.env);
  if (proxy === null || NODE_USE_ENV_PROXY === "1") return false;
  if (!/^https?:/.test(proxy) || !URL.canParse(proxy)) {
    notice("assay: connecting without the proxy, because its address is not an http(s) URL");
    return false;
  }
  const http = loadHttp();
  if (http.setGlobalProxyFromEnv === undefined) {
    notice(
      "assay: connecting without the proxy; use Node 24.14, or Node 22.21 with NODE_USE_ENV_PROXY=1",
    );
    return false;
  }
  // For curl, a name also stands for its subdomains.
  const bypassed = (no_proxy || NO_PROXY || "").replaceAll(/(?<=^|[\s,])\w[^\s,]*/g, "$&,.$&");
  http.setGlobalProxyFromEnv({ http_proxy: proxy, https_proxy: proxy, no_proxy: bypassed });
  return true;
}

/** Node's `fetch` asks the proxy for a tunnel even for plain HTTP, unlike curl. Many proxies allow tunnels only to port 443. */
async function fetchWithoutTunnel(url: string, init: RequestInit): Promise<Response> {
  const { method, signal, body } = init;
  const headers = Object.fromEntries(new Headers(init.headers));
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    loadHttp()
      .request(url, { method, headers, signal: signal ?? undefined }, resolve)
      .on("error", reject)
      .end(body);
  });
  return new Response(Readable.toWeb(response) as ReadableStream, {
    status: response.statusCode as number,
    headers: response.headers as Record<string, string>,
  });
}
