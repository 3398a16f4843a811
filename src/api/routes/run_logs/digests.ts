import { LIMITS } from "../../../base/limits.ts";
import type { StepDigest } from "../../../labs/digests/digests.ts";
import { digestsReportSchema } from "../../../report/runs/digests_report.ts";
import { FORM_TYPE } from "../../http/media_type.ts";
import { JSON_OR_TEXT, TEXT_OR_NDJSON } from "../../http/negotiate.ts";
import { FROM, STRIDE, UNTIL } from "../../http/range.ts";
import { jsonOrText, textResponse, verdictStatus } from "../../http/respond.ts";
import {
  BODY_HEADERS,
  cacheableResponses,
  DETAILS,
  DIAGNOSIS,
  FAIL,
  formatParameter,
  json,
  plain,
  REVALIDATION,
  verdictResponses,
} from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";

type Format = (typeof TEXT_OR_NDJSON)[number]["name"];

const LINES: Readonly<Record<Format, (digest: StepDigest) => string>> = {
  text: ({ step, sha256 }) => `${step} ${sha256}\n`,
  ndjson: (digest) => `${JSON.stringify(digest)}\n`,
};

/** Lines are joined in chunks, because separate strings take five times as much memory. */
const LINES_PER_CHUNK = 500;

export const getDigests = defineEndpoint({
  method: "GET",
  path: "/v1/labs/:lab/digests",
  operationId: "getDigests",
  summary: "Get the expected hash after every tick",
  description:
    "Returns the expected `--digests` output: one line per tick or operation, with its number and the SHA-256 " +
    `of the state. Responses are limited to ${LIMITS.digest_lines} lines, so fetch longer runs one range at a time.`,
  query: {
    from: FROM,
    until: UNTIL,
    stride: STRIDE,
    format: formatParameter(TEXT_OR_NDJSON),
  },
  takes: "run",
  isForAnyLab: true,
  headers: REVALIDATION,
  responses: cacheableResponses("The digests", {
    "text/plain": {
      example: "0 9f92230dd14d4df4d93c508b64a078ebe277d8df3f033d3b6f4f665d1ac61044\n",
    },
    "application/x-ndjson": { example: null },
  }),
  async handle({ scenario, query }) {
    const { format } = query;
    return scenario.withCaching(
      ["digests", format, query.from ?? 0, query.until, query.stride ?? 1],
      async () => {
        // Buffer all lines, so that exceeding a limit can still produce an HTTP error.
        const chunks: string[] = [];
        let lines: string[] = [];
        for await (const digest of scenario.digests(query)) {
          if (lines.push(LINES[format](digest)) < LINES_PER_CHUNK) continue;
          chunks.push(lines.join(""));
          lines = [];
        }
        const type = format === "ndjson" ? { "Content-Type": "application/x-ndjson" } : {};
        return textResponse([...chunks, ...lines].join(""), 200, type);
      },
    );
  },
});

export const verifyDigestsEndpoint = defineEndpoint({
  method: "POST",
  path: "/v1/labs/:lab/digests/verify",
  operationId: "verifyDigests",
  summary: "Find the first wrong line in your digests",
  description:
    "Reports the first tick or operation that leaves your program in the wrong state, and what a correct run does at that " +
    "point. To check only part of a run, use `from`, `until` and `stride`. Otherwise, correct digests with gaps " +
    "get the `partial` verdict, and those that end early get `truncated`. The report also tells you if your lines are numbered from 1 or are off by one tick.",
  query: {
    from: FROM,
    until: UNTIL,
    stride: STRIDE,
    format: formatParameter(JSON_OR_TEXT, "report"),
    diagnosis: DIAGNOSIS,
    fail: FAIL,
    details: DETAILS,
  },
  takes: "run",
  isForAnyLab: true,
  requestBody: {
    description: `Your program's \`--digests\` output, or the equivalent NDJSON, up to ${LIMITS.digest_lines} lines.`,
    content: {
      "text/plain": {
        example: "0 9f92230dd14d4df4d93c508b64a078ebe277d8df3f033d3b6f4f665d1ac61044\n",
      },
      ...plain("application/x-ndjson", "application/octet-stream", FORM_TYPE),
    },
  },
  headers: BODY_HEADERS,
  responses: verdictResponses(
    json(digestsReportSchema, "text/plain"),
    "`match`, `mismatch`, `truncated`, `partial` or `trailing-lines`",
  ),
  async handle({ scenario, query }) {
    const { report, text } = await scenario.checkDigests(query, query.diagnosis !== false);
    return jsonOrText(
      query.format,
      report,
      () => text(query.details === true),
      verdictStatus(report, query.fail),
    );
  },
});
