import { DurableObject } from "cloudflare:workers";
import { createApp } from "./app.ts";
import { forward } from "./forward.ts";
import type { Bindings } from "./http/app_env.ts";
import { durableObjectsIn } from "./http/bindings.ts";
import { withForwardedScheme } from "./http/forwarded_scheme.ts";

const app = createApp();

async function respond(received: Request, env: Bindings): Promise<Response> {
  const request = withForwardedScheme(received);
  const response = await app.fetch(request, env);
  if (!env.DRAIN_BODIES || response.ok || request.body === null || response.body === null) {
    return response;
  }
  const { withDrainedBody } = await import("./bodies/drain.ts");
  return withDrainedBody(request.body, response);
}

/**
 * Runs the app in a Durable Object, where a request gets 30 s of CPU time instead of the 10 ms of a
 * free-plan Worker. It stores nothing.
 */
export class Oracle extends DurableObject<Env> {
  override fetch(request: Request): Response | Promise<Response> {
    return respond(request, this.env);
  }
}

export default {
  fetch(request: Request, env: Bindings): Response | Promise<Response> {
    const objects = durableObjectsIn(env);
    return objects === undefined ? respond(request, env) : forward(request, objects);
  },
};
