import { setTimeout as pause } from "node:timers/promises";
import type { RequestRow } from "./row.ts";

/** A request whose body is already encoded, so that building it isn't measured. */
export interface PreparedRequest {
  readonly url: string;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: ArrayBuffer | null;
  /** The request to send after a successful response. */
  readonly next?: PreparedRequest | undefined;
}

/** Encodes the bodies. Rows with the same `body` function share one buffer. */
export async function prepareRequests(
  origin: string,
  rows: readonly RequestRow[],
): Promise<readonly PreparedRequest[]> {
  const bodies = new Map<RequestRow["body"], Promise<Pick<PreparedRequest, "headers" | "body">>>();
  const requests = await Promise.all(
    rows.map(async ({ path, body, laterBodies, headers }) => {
      const url = origin + path;
      if (body === undefined) return { url, method: "GET", headers: {}, body: null };
      const known = bodies.get(body) ?? encodeBody(body);
      bodies.set(body, known);
      const { headers: own, body: bytes } = await known;
      let next: PreparedRequest | undefined;
      for (const later of ((await laterBodies?.()) ?? []).toReversed())
        next = { url, method: "POST", ...(await encodeBody(() => later)), next };
      return { url, method: "POST", headers: { ...own, ...headers }, body: bytes, next };
    }),
  );
  // Let fetch notice closed connections: building a body can block for longer than workerd keeps an
  // idle one open.
  await pause(100);
  return requests;
}

async function encodeBody(make: NonNullable<RequestRow["body"]>) {
  const message = new Response(await make());
  const type = message.headers.get("Content-Type");
  return {
    headers: type === null ? {} : { "Content-Type": type },
    body: await message.arrayBuffer(),
  };
}
