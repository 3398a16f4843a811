import http from "node:http";
import { notice } from "../usage.ts";

/** The proxy that curl would take for a URL's protocol; null if there is none. Like curl, it ignores HTTP_PROXY in upper case. */
export function proxyFor(protocol: string, env: NodeJS.ProcessEnv): string | null {
  const { http_proxy, https_proxy, HTTPS_PROXY, all_proxy, ALL_PROXY } = env;
  const specific = protocol === "https:" ? https_proxy || HTTPS_PROXY : http_proxy;
  const proxy = specific || all_proxy || ALL_PROXY;
  if (!proxy) return null;
  return proxy.includes("://") ? proxy : `http://${proxy}`;
}

let isConfigured = false;

/** Makes `fetch` use the environment's proxy. A command has one oracle, so the first call decides. */
export function configureProxy(url: string): void {
  if (isConfigured) return;
  isConfigured = true;
  const { no_proxy, NO_PROXY, NODE_USE_ENV_PROXY } = process.env;
  const proxy = proxyFor(new URL(url).protocol, process.env);
  if (proxy === null || NODE_USE_ENV_PROXY === "1") return;
  // The notices don't quote the proxy's URL, which may hold a password.
  if (!/^https?:/.test(proxy) || !URL.canParse(proxy)) {
    notice("assay: connecting without the proxy, because its address is no http(s) URL");
  } else if (http.setGlobalProxyFromEnv === undefined) {
    notice(
      "assay: connecting without the proxy; use Node 24.14, or Node 22.21 with NODE_USE_ENV_PROXY=1",
    );
  } else {
    http.setGlobalProxyFromEnv({
      http_proxy: proxy,
      https_proxy: proxy,
      no_proxy: no_proxy || NO_PROXY || "",
    });
  }
}
