/// <reference path="./worker_env.d.ts" />
import type { Context, MiddlewareHandler } from "hono";

/** The bindings of wrangler.toml. Any of them may be missing: a local start has fewer, and tests have none. */
export type Bindings = Partial<Env> & {
  /** The labs of `assay serve --lab FOLDER`. If present, they replace the labs among the assets. */
  readonly LABS?: Pick<Fetcher, "fetch">;
  /** Set by the local server, where no proxy stands between the client and workerd. See drain.ts. */
  readonly DRAIN_BODIES?: boolean;
};

/** The app's fetch handler. */
export type Api = (request: Request, env: Bindings) => Response | Promise<Response>;

/** Request state that middleware and handlers share. */
interface Variables {
  /** For an endpoint that calls others. */
  api: Api;
  /** The origin that may read the response to a POST. */
  allowedOrigin?: string;
  /** A response that depends only on the request's method, URL and Accept header, and on its body if that is `dump`. */
  cacheable?: { readonly response: Response; readonly dump: Uint8Array | null };
  /** How often the request paused for others (base/work.ts). */
  sliceCount?: number;
}

export interface AppEnv {
  Bindings: Bindings;
  Variables: Variables;
}

export type AppContext = Context<AppEnv>;
export type Middleware = MiddlewareHandler<AppEnv>;
