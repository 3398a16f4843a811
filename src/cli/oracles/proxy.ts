import type { Agent, IncomingMessage } from "node:http";
import { createRequire } from "node:module";
import { BlockList, isIP } from "node:net";
import { Readable } from "node:stream";
import { isLoopback } from "../../report/text_parts/curl_command.ts";
import { warn } from "../arguments/usage.ts";

/**
 * The proxy that curl would take for a URL's protocol; null if there is none. Like curl, it ignores
 * HTTP_PROXY in upper case.
 */
export function proxyFor(protocol: string, env: NodeJS.ProcessEnv): string | null {
  const { http_proxy, https_proxy, HTTPS_PROXY, all_proxy, ALL_PROXY } = env;
  const specific = protocol === "https:" ? https_proxy || HTTPS_PROXY : http_proxy;
  const proxy = specific || all_proxy || ALL_PROXY;
  if (!proxy) return null;
  return proxy.includes("://") ? proxy : `http://${proxy}`;
}

/**
 * Whether a host is an address in a range such as `10.0.0.0/8`. Like curl, it resolves no names.
 */
export function isInRange(hostname: string, range: string): boolean {
  const address = hostname.replace(/^\[|\]$/g, "");
  const [, network = "", bits] = /^([^/]+)(?:\/(\d+))?$/.exec(range) ?? [];
  const version = isIP(address);
  const [family, maxBits] = version === 4 ? (["ipv4", 32] as const) : (["ipv6", 128] as const);
  const prefix = Number(bits ?? maxBits);
  if (version === 0 || isIP(network) !== version || prefix > maxBits) return false;
  const list = new BlockList();
  list.addSubnet(network, prefix, family);
  return list.check(address, family);
}

/** Loads the HTTP client on demand, since importing it also loads Node's whole `fetch`. */
const loadClient = (protocol: string): typeof import("node:http") =>
  createRequire(import.meta.url)(protocol === "https:" ? "node:https" : "node:http");

/** Cached agents by origin; null means to use plain `fetch`. */
const agents = new Map<string, Agent | null>();

/** The loopback origins whose requests go through a proxy. */
const proxiedLoopbacks = new Set<string>();

/** Advises bypassing the proxy if it stood between us and a loopback oracle; otherwise null. */
export function adviseOnProxy(address: string): string | null {
  const { origin, hostname } = new URL(address);
  if (!proxiedLoopbacks.has(origin)) return null;
  return `the request went through your proxy; add ${hostname.replace(/[[\]]/g, "")} to no_proxy`;
}

/** Sends one request, through the environment's proxy if there is one. Follows no redirect. */
export function fetchWithProxy(address: string, init: RequestInit): Promise<Response> {
  const url = new URL(address);
  if (!agents.has(url.origin)) agents.set(url.origin, createAgent(url));
  const agent = agents.get(url.origin);
  return agent ? fetchWithAgent(url, init, agent) : fetch(address, { ...init, redirect: "manual" });
}

/**
 * Creates an origin's agent, or null for `fetch`. Warnings omit the proxy URL, which may hold a
 * password.
 */
function createAgent({ protocol, hostname, host, origin }: URL): Agent | null {
  const { no_proxy, NO_PROXY, NODE_USE_ENV_PROXY } = process.env;
  const proxy = proxyFor(protocol, process.env);
  if (proxy === null) return null;
  const { Agent } = loadClient(protocol);
  const bypassed = (no_proxy || NO_PROXY || "").match(/[^\s,]+/g) ?? [];
  // Connect directly ourselves: Node ignores no_proxy ranges, so `fetch` might use the proxy.
  if (bypassed.some((range) => isInRange(hostname, range))) return new Agent({ keepAlive: true });
  const isBypassed = bypassed.some((name) =>
    ["*", hostname, host].includes(name.replace(/^\./, "")),
  );
  const noteProxy = () => !isBypassed && isLoopback(origin) && proxiedLoopbacks.add(origin);
  if (NODE_USE_ENV_PROXY === "1") {
    noteProxy();
    return null;
  }
  if (!/^https?:/.test(proxy) || !URL.canParse(proxy)) {
    warn("assay: connecting without the proxy, which isn't an http(s) URL");
    return null;
  }
  // Older versions of Node may ignore `proxyEnv`.
  if (!("setGlobalProxyFromEnv" in loadClient("http:"))) {
    warn(
      "assay: connecting without the proxy; use Node 24.14, or Node 22.21 with NODE_USE_ENV_PROXY=1",
    );
    return null;
  }
  noteProxy();
  // Like curl, also bypass each name's subdomains.
  const names = bypassed.map((name) => name.replace(/^\.?(\w.*)/, "$1,.$1"));
  const proxyEnv = { http_proxy: proxy, https_proxy: proxy, no_proxy: names.join() };
  return new Agent({ keepAlive: true, proxyEnv });
}

/**
 * Sends a request without `fetch`, which tunnels even plain HTTP. Many proxies tunnel only to port
 * 443.
 */
async function fetchWithAgent(url: URL, init: RequestInit, agent: Agent): Promise<Response> {
  const { method, signal, body } = init;
  const headers = Object.fromEntries(new Headers(init.headers));
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    loadClient(url.protocol)
      .request(url, { agent, method, headers, signal: signal ?? undefined }, resolve)
      .on("error", reject)
      .end(body);
  });
  return new Response(Readable.toWeb(response) as ReadableStream, {
    status: response.statusCode as number,
    headers: response.headers as Record<string, string>,
  });
}
