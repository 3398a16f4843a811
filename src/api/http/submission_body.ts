import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { hashInFile, hashInsteadOf } from "../../base/text/sent_instead.ts";
import type { Feed } from "../../diagnose/digests/feed.ts";
import type { ExpectedDump } from "../../labs/any_lab.ts";
import { CHUNK_BYTES, planBody, readBody } from "./body.ts";
import { type HashField, URL_ENCODED_HASH } from "./hash_field.ts";
import { BYTES_TYPE, FORM_TYPE, JSON_TYPE, MULTIPART_TYPE } from "./media_type.ts";
import type { RequestRunContext } from "./request_run_context.ts";
import { readSubmissionJson } from "./submission_json.ts";
import { readWholeBody } from "./whole_body.ts";

/** A dump in a request. Call only one of `feed` and `readWhole`, once. */
export interface PostedDump {
  /** Whether the dump is the whole body, and not a part of a form or of JSON. */
  readonly isRaw: boolean;
  /** Whether the request leaves open that the bytes are the text of a hash. */
  readonly mayBeHash: boolean;
  /** Set if the request leaves open that the bytes are a form's field with a hash. */
  readonly hashField: HashField | null;
  readonly feed: Feed;
  /** Throws `body-too-large` for more than `max` bytes. `remedy` is the advice for that. */
  readWhole(max: number, remedy?: string): Promise<Uint8Array>;
}

/** A dump, or its hash as 64 lower-case hex digits. */
export type PostedSubmission = PostedDump | string;

/** Reads the body of a request to verify a dump. A raw dump stays unread, so that it can be compared while it arrives. */
export async function readPostedSubmission(
  request: Request,
  mediaType: string,
  runContext: RequestRunContext,
): Promise<PostedSubmission> {
  if (mediaType !== JSON_TYPE && mediaType !== MULTIPART_TYPE) {
    const plan = planBody(request.headers);
    return {
      isRaw: true,
      // An exam posts a program's --dump as application/octet-stream, and a hash in its place must not pass.
      mayBeHash: mediaType !== BYTES_TYPE,
      hashField: mediaType === FORM_TYPE ? URL_ENCODED_HASH : null,
      feed: (push) => readBody(request, plan, LIMITS.body_bytes, push),
      readWhole: (max, remedy) => readWholeBody(request, max, runContext, remedy),
    };
  }
  const remedy = `send a larger dump as the whole body, with the type ${BYTES_TYPE}`;
  const body = await readWholeBody(request, LIMITS.wrapped_dump_bytes, runContext, remedy);
  const fields =
    mediaType === JSON_TYPE
      ? await readSubmissionJson(body, runContext)
      : (await import("./submission_form.ts")).readSubmissionForm(request.headers, body);
  if (fields.dump === null) return fields.sha256;
  if (fields.sha256 !== null) await requireHash(fields.dump, fields.sha256);
  return unwrapped(fields.dump, fields.hashField ?? null);
}

/** The hash that was posted in the place of a dump; null if the bytes are a dump. Throws `invalid-body`. */
export function postedHash({ mayBeHash, hashField }: PostedDump, bytes: Uint8Array): string | null {
  if (hashField?.isIn(bytes)) return hashField.read(bytes);
  return mayBeHash ? hashInFile(bytes) : null;
}

/** Like {@link postedHash}, for a user's own lab, whose dumps may look like a hash or a form. */
export async function postedHashInsteadOf(
  expected: ExpectedDump,
  { mayBeHash, hashField }: PostedDump,
  bytes: Uint8Array,
): Promise<string | null> {
  if (!hashField?.isIn(bytes)) return mayBeHash ? hashInsteadOf(expected, bytes) : null;
  return (await hashField.isDump(bytes, expected)) ? null : hashField.read(bytes);
}

async function requireHash(dump: Uint8Array, sha256: string): Promise<void> {
  const actual = await sha256Hex(dump);
  if (actual === sha256) return;
  const detail = `sha256 is ${sha256}, but the dump has the hash ${actual}; expected only one of them, or two that agree`;
  throw new Problem("invalid-body", [{ detail }]);
}

function unwrapped(dump: Uint8Array, hashField: HashField | null): PostedDump {
  return {
    isRaw: false,
    mayBeHash: false,
    hashField,
    async feed(push) {
      for (let at = 0; at < dump.length; at += CHUNK_BYTES) {
        await push(dump.subarray(at, at + CHUNK_BYTES));
      }
    },
    async readWhole(max, remedy = `expected at most ${max}`) {
      if (dump.length <= max) return dump;
      const detail = `the dump has more than ${max} bytes; ${remedy}`;
      throw new Problem("body-too-large", [{ detail }]);
    },
  };
}
