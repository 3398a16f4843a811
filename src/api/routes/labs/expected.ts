import { Problem, WorkLimitError } from "../../../base/errors.ts";
import { LIMITS } from "../../../base/limits.ts";
import { expectedDumpSize, ONLY_HASHES, type ReferenceDump } from "../../../labs/any_lab.ts";
import { choice } from "../../../labs/parts/parameter_types.ts";
import { streamBytes, streamLazily } from "../../capacity/large_response.ts";
import type { RequestRunContext } from "../../capacity/request_run_context.ts";
import type { AppContext } from "../../http/app_env.ts";
import { reprDigest } from "../../http/digest.ts";
import { jsonResponse, LARGE_BODY, textResponse } from "../../http/respond.ts";
import { type CaseMetadata, expectedSchema } from "../../labs/documents.ts";
import type { RunAdapter } from "../../labs/lab_adapter.ts";
import { ETAG, json, NOT_MODIFIED, REVALIDATION } from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";

const HEADERS = {
  ...ETAG,
  "Assay-Provenance":
    "Where the hash comes from: `published` by the course, `computed` by the oracle, or `recorded` in a custom lab",
  "Assay-Ignored": "The fields that a custom lab allows to differ, if any",
  "Assay-Expected": "Whether the expected result was `computed` for this request or `cached`",
};

const REPRESENTATIONS = [
  { name: "json", mediaType: "application/json" },
  { name: "text", mediaType: "text/plain" },
  { name: "dump", mediaType: "application/octet-stream" },
] as const;

type Format = (typeof REPRESENTATIONS)[number]["name"];
const FORMAT_ALIASES: Readonly<Record<string, Format>> = { hash: "text", binary: "dump" };

const FORMAT = {
  type: choice("json", "text", "hash", "dump", "binary"),
  description:
    "The response format. Overrides the `Accept` header. `hash` is an alias for `text`, and `binary` is an alias for `dump`",
  representations: REPRESENTATIONS,
};

export const getExpected = defineEndpoint({
  method: "GET",
  path: "/v1/labs/:lab/expected",
  operationId: "getExpected",
  summary: "Get a scenario's expected hash or dump",
  description:
    "The JSON response contains the hash, where it comes from, and the size of the dump. Use `format=text` (or `hash`) " +
    "to get just the 64 hex digits, with no trailing newline. Use `format=dump` (or `binary`) to download the dump itself.",
  query: { format: FORMAT },
  takes: "state",
  isForAnyLab: true,
  headers: REVALIDATION,
  responses: {
    200: {
      description: "The expected hash or dump",
      content: json(expectedSchema, "text/plain", "application/octet-stream"),
      headers: {
        ...HEADERS,
        "Repr-Digest": "The SHA-256 of the dump (RFC 9530), if the response is a dump",
      },
    },
    304: NOT_MODIFIED,
  },
  async handle(call) {
    const { scenario, query, runContext } = call;
    const format = FORMAT_ALIASES[query.format] ?? (query.format as Format);
    const metadata = await scenario.metadata();
    return respondWithDump(call, format, (expected) =>
      expectedResponse(format, metadata, expected, runContext),
    );
  },
});

export const getAnnotated = defineEndpoint({
  method: "GET",
  path: "/v1/labs/:lab/expected/annotated",
  operationId: "getAnnotated",
  summary: "Get the expected dump, field by field",
  description:
    "Returns an `xxd`-style hex dump, annotated with each field's path and value. Works for dumps of up to " +
    `${LIMITS.annotated_dump_bytes} bytes.`,
  query: {
    format: { type: choice("text"), description: "Only `text` is supported" },
  },
  takes: "state",
  isForAnyLab: true,
  headers: REVALIDATION,
  responses: {
    200: {
      description: "The annotated dump",
      content: { "text/plain": { example: "0x08  03 00 00 00              node_count = 3\n" } },
      headers: HEADERS,
    },
    304: NOT_MODIFIED,
  },
  handle(call) {
    const { annotate } = call.scenario;
    if (annotate === null) {
      const detail = call.lab.customLab?.printsHash
        ? ONLY_HASHES
        : `${call.lab.id} has no layout.ksy to name the fields`;
      throw new Problem("not-found", [{ parameter: "lab", detail }]);
    }
    return respondWithDump(call, "annotated", ({ dump }) => {
      const max = LIMITS.annotated_dump_bytes;
      if (dump.length > max) {
        throw new WorkLimitError("bytes of annotated dump", max, `a dump of ${dump.length} bytes`);
      }
      return textResponse(streamLazily(dump, annotate, call.runContext));
    });
  },
});

/** Responses for larger dumps are not cached. */
const MAX_CACHED_DUMP_BYTES = 16 * 1024;

/** Responds with the expected dump as `render` formats it, plus provenance and caching headers. */
function respondWithDump(
  {
    c,
    scenario,
    runContext,
  }: { c: AppContext; scenario: RunAdapter; runContext: RequestRunContext },
  variant: string,
  render: (expected: ReferenceDump) => Response,
): Promise<Response> {
  return scenario.withCaching([variant], async () => {
    const { cacheStatus, ...expected } = await (variant === "dump"
      ? runContext.computeForTransfer(scenario.dump, ({ dump }) => dump.buffer.byteLength)
      : scenario.dump());
    const response = render(expected);
    response.headers.set("Assay-Provenance", expected.provenance);
    if (cacheStatus !== undefined) response.headers.set("Assay-Expected", cacheStatus);
    // List the ignored fields, since they let a correct dump have a different hash.
    const { ignored } = scenario;
    if (ignored.length > 0) response.headers.set("Assay-Ignored", ignored.join(", "));
    // Cache only repeated requests. Skip POST, whose URL doesn't identify the scenario.
    const isCacheable = cacheStatus === "cached" && expected.dump.length <= MAX_CACHED_DUMP_BYTES;
    if (isCacheable && c.req.method !== "POST") c.set("cacheable", { response, dump: null });
    return response;
  });
}

function expectedResponse(
  format: Format,
  metadata: CaseMetadata,
  expected: ReferenceDump,
  runContext: RequestRunContext,
): Response {
  const { dump, sha256, provenance } = expected;
  if (format === "text") return textResponse(sha256);
  if (format === "json") {
    return jsonResponse({
      ...metadata,
      sha256,
      size_bytes: expectedDumpSize(expected),
      provenance,
    });
  }
  if (expected.isHash)
    throw new Problem("not-found", [{ parameter: "format", detail: ONLY_HASHES }]);
  const { lab, scenario, after } = metadata;
  const name = `${lab}-${scenario ?? sha256.slice(0, 12)}${after === null ? "" : `-after-${after}`}`;
  const body = dump.length > LARGE_BODY ? streamBytes(dump, runContext) : dump;
  return new Response(body as BodyInit, {
    headers: {
      "Content-Type": "application/octet-stream",
      "Content-Disposition": `attachment; filename="${name}.bin"`,
      "Repr-Digest": reprDigest(sha256),
    },
  });
}
