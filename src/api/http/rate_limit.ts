import { Problem } from "../../base/errors.ts";
import { RATE_PERIOD_SECONDS } from "../../base/limits.ts";
import type { AppContext, Middleware } from "./app_env.ts";
import { bindingsOf } from "./bindings.ts";

export const rateLimit: Middleware = async (c, next) => {
  await enforceRateLimit(c);
  await next();
};

/**
 * Throws `too-many-requests` if the client exceeds the configured rate limit. Cloudflare counts
 * approximately, and separately in each location
 * (https://developers.cloudflare.com/workers/runtime-apis/bindings/rate-limit/).
 */
export async function enforceRateLimit(c: AppContext): Promise<void> {
  const limit = bindingsOf(c).RATE_LIMIT;
  const address = c.req.header("CF-Connecting-IP");
  if (limit === undefined || address === undefined) return;
  const { success } = await limit.limit({ key: rateLimitKey(address) });
  if (success) return;
  throw new Problem(
    "too-many-requests",
    [
      {
        detail: `too many requests from your IP address; try again in ${RATE_PERIOD_SECONDS} seconds, or run your own oracle with npm start`,
      },
    ],
    { "Retry-After": String(RATE_PERIOD_SECONDS) },
  );
}

/** Keys an IPv4 client by its address, and an IPv6 client by its /64, all of which it controls. */
export function rateLimitKey(address: string): string {
  if (!address.includes(":")) return address;
  const [head = "", tail] = address.toLowerCase().split("::", 2);
  const groups = head === "" ? [] : head.split(":");
  const after = tail === undefined || tail === "" ? [] : tail.split(":");
  const zeros = tail === undefined ? 0 : 8 - groups.length - after.length;
  const all = [...groups, ...Array.from({ length: Math.max(0, zeros) }, () => "0"), ...after];
  return all
    .slice(0, 4)
    .map((group) => group.replace(/^0+(?=.)/, ""))
    .join(":");
}
