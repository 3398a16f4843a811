import { createApp } from "../../src/api/app.ts";
import { RequestRunContext } from "../../src/api/capacity/request_run_context.ts";

/**
 * The oracle with a simulated CPU limit: the header `Kill-At: N` kills a request when it is granted
 * turn N, counted from 0. Like the real limit, `abort` runs no `finally` and no timer.
 */

const app = createApp();
const countdowns = new WeakMap<AbortSignal, () => void>();

const { turn } = RequestRunContext.prototype;
RequestRunContext.prototype.turn = async function (claim) {
  await turn.call(this, claim);
  countdowns.get(this.signal)?.();
};

export default {
  fetch(request: Request, env: object, context: ExecutionContext) {
    let turnsLeft = Number(request.headers.get("Kill-At") ?? Number.POSITIVE_INFINITY);
    countdowns.set(request.signal, () => {
      if (turnsLeft-- === 0) context.abort();
    });
    return app.fetch(request, env, context);
  },
};
