/// <reference path="./worker_env.d.ts" />
import type { Context, MiddlewareHandler } from "hono";

/** The bindings from wrangler.toml. A local server lacks some of them, and tests have none. */
export type Bindings = Partial<Env> & {
  /** The labs from `assay serve --lab FOLDER`. If present, they replace those in the assets. */
  readonly LABS?: Pick<Fetcher, "fetch">;
  /** Set by the local server, which has no proxy in front of workerd. See drain.ts. */
  readonly DRAIN_BODIES?: boolean;
  /** Set by the local server. On Cloudflare, the clock stands still while a Worker computes. */
  readonly HAS_RUNNING_CLOCK?: boolean;
  /** Set by the local server, unless the user chose its address. See local_hosts.ts. */
  readonly LOCAL_HOSTS_ONLY?: boolean;
};

export type Api = (request: Request, env: Bindings) => Response | Promise<Response>;

interface Variables {
  /** The app's own fetch handler, so that one endpoint can call others. */
  api: Api;
  /** The origin that may read the response to a POST. */
  allowedOrigin?: string;
  /**
   * Set by a handler to cache its response. The response must depend only on the request's method,
   * URL, Accept header and body (`dump`).
   */
  cacheable?: { readonly response: Response; readonly dump: Uint8Array | null };
  /** Set once a request has looked up custom labs. Even an error may then contain their names. */
  hasSeenCustomLabs?: true;
  /** The lab that the request is for, once it is known that the oracle has it. */
  labId?: string;
  /** How many times the request yielded to others (base/work.ts). */
  sliceCount?: number;
}

export interface AppEnv {
  Bindings: Bindings;
  Variables: Variables;
}

export type AppContext = Context<AppEnv>;
export type Middleware = MiddlewareHandler<AppEnv>;
