import type { Shortening } from "../define.ts";
import type { KvParameters } from "./parameters.ts";

/**
 * Shortens a run. Passes the cut's bounds explicitly, because their defaults depend on its length.
 */
export const shortening: Shortening<KvParameters> = {
  shorten: (parameters, ops) => ({ ...boundsOf(parameters), ops: String(ops) }),
  pin: boundsOf,
  steady: () => [{ workload: "default", cut: null, cut_from: null, cut_until: null, stop: null }],
};

function boundsOf({ workload, cut_from, cut_until }: KvParameters) {
  return workload === "default"
    ? null
    : { cut_from: String(cut_from), cut_until: String(cut_until) };
}
