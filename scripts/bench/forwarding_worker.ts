import type { Bindings } from "../../src/api/http/app_env.ts";
import worker from "../../src/api/worker.ts";

/**
 * The free plan's outer Worker, for `npm run bench`. Miniflare would run the Durable Object on the
 * same thread, so an oracle in another process, at `OBJECT_PORT`, replaces it. This process's CPU
 * time then covers only the outer Worker and its HTTP handling.
 */
export default {
  fetch(request: Request, { OBJECT_PORT }: { readonly OBJECT_PORT: number }) {
    const object = {
      fetch(forwarded: Request): Promise<Response> {
        const { pathname, search } = new URL(forwarded.url);
        return fetch(`http://127.0.0.1:${OBJECT_PORT}${pathname}${search}`, forwarded);
      },
    };
    const ORACLE = { getByName: () => object } as unknown as NonNullable<Bindings["ORACLE"]>;
    return worker.fetch(request, { ORACLE });
  },
};
