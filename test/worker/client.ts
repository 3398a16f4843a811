import { exports } from "cloudflare:workers";

const ORIGIN = "https://oracle.test";

let latest: Promise<unknown> = Promise.resolve();

/**
 * Sends a request to the Worker in workerd, once all earlier ones have finished. They can't
 * overlap, because Cloudflare's Vitest plugin doesn't let one request wake another, which the
 * scheduler needs. test/cli/oracles/many_requests.node.test.ts tests concurrent requests.
 */
export function call(path: string, init: RequestInit = {}): Promise<Response> {
  const response = latest.then(() => exports.default.fetch(new Request(`${ORIGIN}${path}`, init)));
  latest = response.catch(() => undefined);
  return response;
}

export async function getJson<T>(path: string, status = 200): Promise<T> {
  const response = await call(path);
  if (response.status !== status) {
    throw new Error(`${path} answered ${response.status}: ${await response.text()}`);
  }
  return response.json<T>();
}

export async function post(
  path: string,
  body: BodyInit | null,
  headers: Record<string, string> = {},
): Promise<Response> {
  return call(path, { method: "POST", body, headers });
}

export async function dumpOf(lab: string, query: string): Promise<Uint8Array<ArrayBuffer>> {
  const response = await call(`/v1/labs/${lab}/expected?${query}&format=dump`);
  return new Uint8Array(await response.arrayBuffer());
}

export interface ProblemBody {
  readonly type: string;
  readonly title: string;
  readonly status: number;
  readonly code: string;
  readonly detail: string;
  readonly errors: readonly {
    readonly detail: string;
    readonly parameter?: string;
    readonly header?: string;
    readonly pointer?: string;
    readonly offset?: number;
  }[];
}
