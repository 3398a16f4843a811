import type { Exam } from "../../exam/exam.ts";
import {
  MEDIA_TYPES,
  REPORT_FORMAT_NAMES,
  type ReportFormatName,
} from "../../exam/formats/media_types.ts";
import { choice } from "../../labs/parts/parameter_types.ts";
import { type Report, reportSchema } from "../../report/schema.ts";
import { renderText } from "../../report/text.ts";
import { withAnswer } from "../../report/with_answer.ts";
import type { Representation } from "../http/negotiate.ts";
import type { QueryValues } from "../http/query.ts";
import { jsonResponse, textResponse, verdictStatus } from "../http/respond.ts";
import { DETAILS, FAIL, verdictResponses } from "./declarations.ts";

/**
 * The formats that Accept can select, with JSON as the default. If several share a media type, the
 * first wins.
 */
const REPRESENTATIONS = (["json", ...REPORT_FORMAT_NAMES] as const)
  .map((name) => ({ name, mediaType: MEDIA_TYPES[name] }))
  .filter(
    ({ mediaType }, i, all) => all.findIndex((format) => format.mediaType === mediaType) === i,
  ) as [Representation<ReportFormatName>];

/**
 * Kept literal so that the Worker's build can drop the schema. JSON comes first, because generated
 * clients expect the first media type.
 */
const REPORT_CONTENT = {
  "application/json": { schema: reportSchema },
  "text/plain": { example: null },
  "text/markdown": { example: null },
  "application/xml": { example: null },
  "application/sarif+json": { example: null },
} satisfies Record<(typeof MEDIA_TYPES)[ReportFormatName], object>;

export const REPORT_QUERY = {
  format: {
    type: choice(...REPORT_FORMAT_NAMES),
    description: "The report format. Overrides the `Accept` header",
    representations: REPRESENTATIONS,
  },
  fail: FAIL,
  details: DETAILS,
};

export const REPORT_RESPONSES = /* @__PURE__ */ verdictResponses(
  REPORT_CONTENT,
  "`match`, `mismatch`, `truncated` (correct but too short) or `trailing-bytes` (correct but too long)",
);

/**
 * Responds with a report in `format`. JUnit and similar formats show it as one case, `name`, of the
 * program `command`. `files` has the names of two compared files.
 */
export async function reportResponse(
  report: Report,
  { format, fail, details }: QueryValues<typeof REPORT_QUERY>,
  [name, command, files]: readonly [name: string, command: string, files?: string[]],
): Promise<Response> {
  const { status, headers } = verdictStatus(report, fail);
  if (format === "json") return jsonResponse(withAnswer(report), status, headers);
  if (format === "text") {
    return textResponse(renderText(report, undefined, details === true), status, headers);
  }
  // Imported on demand, because few requests need the other formats.
  const { examOfReport } = await import("../../exam/verdict/exam_of.ts");
  const exam = examOfReport(report, name, command, files && { files });
  return examResponse(exam, format, status, headers);
}

export async function examResponse(
  exam: Exam,
  format: ReportFormatName,
  status: number,
  headers: Readonly<Record<string, string>>,
): Promise<Response> {
  const { mediaType, render } = (await import("../../exam/formats/formats.ts")).REPORT_FORMATS[
    format
  ];
  return textResponse(render(exam), status, {
    ...headers,
    "Content-Type": mediaType.startsWith("text/") ? `${mediaType}; charset=utf-8` : mediaType,
  });
}
