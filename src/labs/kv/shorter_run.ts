import type { Shortening } from "../define.ts";
import type { KvParameters } from "./parameters.ts";

/** By default the cut lies in the middle of the run, so a shorter run must name its bounds. */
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
