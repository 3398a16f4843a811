import * as z from "zod";
import {
  COMPARE_OPTIONS,
  type CompareOption,
  optionInWords,
} from "../front_door/compare_options.ts";
import { MULTIPART_TYPE, rightCommand } from "../http/diff_url.ts";
import { originOf } from "../http/origin.ts";
import { LIMITS } from "../limits.ts";
import { BODY_HEADERS } from "./declarations.ts";
import { defineEndpoint } from "./endpoint.ts";
import { REPORT_QUERY, REPORT_RESPONSES, reportResponse } from "./report_answer.ts";

function partOf(option: CompareOption) {
  const schemas = {
    flag: z.enum(["0", "1"]),
    text: z.string(),
    list: z.array(z.string()),
    file: z.array(z.file()),
  };
  return schemas[option.kind].optional().describe(optionInWords(option));
}

/** Its call is marked as pure, so that the Worker starts without the table of options. */
function optionParts() {
  return Object.fromEntries(COMPARE_OPTIONS.map((option) => [option.name, partOf(option)]));
}

const formSchema = z
  .strictObject({
    expected: z.file().describe("The right dump"),
    actual: z.file().describe("The dump that may be wrong"),
  })
  .extend(/* @__PURE__ */ optionParts())
  .meta({ id: "DiffSubmission" });

export const diff = defineEndpoint({
  method: "POST",
  path: "/v1/diff",
  operationId: "diff",
  summary: "Compare two dumps of any program",
  description:
    "The report of `assay diff`: where the dumps first differ, and what was inserted or lost. A layout names the fields. " +
    "If you send several, the main one is the first that no other imports. Nothing is stored. With fail=1, the status is 422 " +
    "unless the verdict is `match`, for `curl --fail-with-body`.",
  query: REPORT_QUERY,
  takes: "nothing",
  requestBody: {
    description: `A form. Each dump has at most ${LIMITS.diffed_dump_bytes} bytes. Content-Encoding may be gzip.`,
    content: { [MULTIPART_TYPE]: { schema: formSchema, is: rightCommand } },
  },
  headers: BODY_HEADERS,
  responses: REPORT_RESPONSES,
  async handle({ c, registry, query, pace }) {
    const origin = originOf(c.req.url);
    // Few requests need this code. It includes the layout language.
    const { reportOnTwo } = await import("./diff_report.ts");
    const { report, isDetailed } = await reportOnTwo(c.req.raw, registry, origin, pace);
    const name = `${report.lab}/diff`;
    return reportResponse(report, query, [name, report.reproduce.program], isDetailed);
  },
});
