import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { hashInFile, hashInsteadOf } from "../../base/text/sent_instead.ts";
import type { Feed } from "../../diagnose/digests/feed.ts";
import type { ReferenceDump } from "../../labs/any_lab.ts";
import { SMALL_BODY_BYTES } from "../capacity/memory_pools.ts";
import type { RequestRunContext } from "../capacity/request_run_context.ts";
import { BYTES_TYPE, FORM_TYPE, JSON_TYPE, MULTIPART_TYPE } from "../http/media_type.ts";
import { announcedBytes, BODY_CHUNK_BYTES, planBody, readBody } from "./body.ts";
import { type HashField, URL_ENCODED_HASH } from "./hash_field.ts";
import { beginsLikeForm } from "./multipart.ts";
import { readSubmissionJson } from "./submission_json.ts";
import { readWholeBody } from "./whole_body.ts";

/** A posted dump. It can be consumed only once, through either `feed` or `readWhole`. */
export interface PostedDump {
  /** True if the dump is the entire request body, rather than a form or JSON field. */
  readonly isRaw: boolean;
  /** True if the dump has arrived, so that `feed` won't wait for the client. */
  readonly isBuffered: boolean;
  /** True if the content type allows the bytes to be a hex hash instead of a dump. */
  readonly mayBeHash: boolean;
  /** Set if the bytes might be a form field containing a hash instead of a dump. */
  readonly hashField: HashField | null;
  readonly feed: Feed;
  /** Buffers the dump. Above `max` bytes, throws `body-too-large` with `remedy` as the advice. */
  readWhole(max: number, remedy?: string): Promise<Uint8Array>;
}

/** A dump, or its hash as 64 lower-case hex digits. */
export type PostedSubmission = PostedDump | string;

/**
 * Parses the body of a verify request. Unless it is small, a raw dump is left unread, so that the
 * caller can compare it as it streams in.
 */
export async function readPostedSubmission(
  request: Request,
  mediaType: string,
  runContext: RequestRunContext,
): Promise<PostedSubmission> {
  if (mediaType !== JSON_TYPE && mediaType !== MULTIPART_TYPE) {
    const plan = planBody(request.headers);
    const traits = {
      isRaw: true,
      // An exam posts --dump output as application/octet-stream. A program that prints its hash
      // instead of its dump must fail, so never treat that content type as a hash.
      mayBeHash: mediaType !== BYTES_TYPE,
      hashField: mediaType === FORM_TYPE ? URL_ENCODED_HASH : null,
    };
    if (announcedBytes(request, plan) <= SMALL_BODY_BYTES) {
      return createBufferedDump(await readWholeBody(request, SMALL_BODY_BYTES, runContext), traits);
    }
    const feed: Feed = (push) => readBody(request, plan, LIMITS.body_bytes, push);
    return {
      ...traits,
      isBuffered: false,
      feed: (push) => runContext.receive(feed, push),
      readWhole: (max, remedy) => readWholeBody(request, max, runContext, remedy),
    };
  }
  const remedy = `send a larger dump as the raw body, with Content-Type ${BYTES_TYPE}`;
  const body = await readWholeBody(request, LIMITS.wrapped_dump_bytes, runContext, remedy);
  const fields =
    mediaType === JSON_TYPE
      ? await readSubmissionJson(body, runContext)
      : (await import("./submission_form.ts")).readSubmissionForm(request.headers, body);
  if (fields.dump === null) return fields.sha256;
  if (fields.sha256 !== null) await requireMatchingHash(fields.dump, fields.sha256);
  const hashField = fields.hashField ?? null;
  return createBufferedDump(fields.dump, { isRaw: false, mayBeHash: false, hashField });
}

/**
 * Returns the hash if the client posted one instead of a dump, otherwise null. Throws
 * `invalid-body`.
 */
export function extractPostedHash(
  { mayBeHash, hashField }: PostedDump,
  bytes: Uint8Array,
): string | null {
  if (hashField?.isIn(bytes)) return hashField.read(bytes);
  return mayBeHash ? hashInFile(bytes) : null;
}

/** Throws `unsupported-media-type` if a form was sent as a raw dump. */
export function refuseRawForm({ isRaw }: PostedDump, bytes: Uint8Array): void {
  if (!isRaw || !beginsLikeForm(bytes)) return;
  const detail = `the body is a form, so Content-Type must be ${MULTIPART_TYPE}; let your HTTP client set this header`;
  throw new Problem("unsupported-media-type", [{ header: "Content-Type", detail }]);
}

/**
 * Like {@link extractPostedHash}, but for a custom lab. Its dumps may themselves look like a hash
 * or a form, so the expected dump is used to tell them apart.
 */
export async function extractCustomLabHash(
  expected: ReferenceDump,
  { mayBeHash, hashField }: PostedDump,
  bytes: Uint8Array,
): Promise<string | null> {
  if (!hashField?.isIn(bytes)) return mayBeHash ? hashInsteadOf(expected, bytes) : null;
  return (await hashField.isDump(bytes, expected)) ? null : hashField.read(bytes);
}

async function requireMatchingHash(dump: Uint8Array, sha256: string): Promise<void> {
  const actual = await sha256Hex(dump);
  if (actual === sha256) return;
  const detail = `sha256 is ${sha256}, but the dump hashes to ${actual}; send only one, or make them agree`;
  throw new Problem("invalid-body", [{ detail }]);
}

function createBufferedDump(
  dump: Uint8Array,
  traits: Pick<PostedDump, "isRaw" | "mayBeHash" | "hashField">,
): PostedDump {
  return {
    ...traits,
    isBuffered: true,
    async feed(push) {
      for (let offset = 0; offset < dump.length; offset += BODY_CHUNK_BYTES) {
        await push(dump.subarray(offset, offset + BODY_CHUNK_BYTES));
      }
    },
    async readWhole(max, remedy = `expected at most ${max}`) {
      if (dump.length <= max) return dump;
      const detail = `the dump has more than ${max} bytes; ${remedy}`;
      throw new Problem("body-too-large", [{ detail }]);
    },
  };
}
