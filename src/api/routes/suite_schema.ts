import * as z from "zod";
import { LIMITS } from "../../base/limits.ts";
import { sentHashSchema } from "../../report/schema.ts";
import { NAME_LIST, SWITCH } from "../http/query.ts";
import { REPORT_QUERY } from "./report_response.ts";

/** Optional fields accept null, which generated clients send for a missing field. */
const postedCaseSchema = z
  .strictObject({
    name: z.string().describe("The name of a case in the suite"),
    dump: z.string().nullish().describe("The base64-encoded dump"),
    sha256: sentHashSchema.nullish().describe("The dump's hash, as an alternative to `dump`"),
    hash: z.string().nullish().describe("The hash that the program printed. Built-in labs only"),
    digests: z.string().nullish().describe("The `--digests` output, or its hash"),
    events: z.string().nullish().describe("The `--events` output. Built-in labs only"),
    exit: z
      .int()
      .nullish()
      .describe("The exit code, which is negative if a signal killed the program"),
    stderr: z.string().nullish().describe("What the program wrote to stderr"),
  })
  .meta({ id: "PostedCase" });

export const postedSuiteSchema = z
  .strictObject({
    cases: z
      .array(postedCaseSchema)
      .max(LIMITS.job_starts)
      .describe("The program's output for each case"),
  })
  .meta({ id: "PostedSuite" });

export const SUITE_QUERY = {
  ...REPORT_QUERY,
  diagnosis: {
    type: SWITCH,
    description: "Set to 0 to skip the search for a cause and get a faster response",
  },
  require: {
    type: NAME_LIST,
    description:
      "The outputs and optional flags that the program must support, such as `dump,digests,outage`",
  },
  without: {
    type: NAME_LIST,
    description:
      "Optional flags that must never be passed to the program because it uses them for something else, such as `dump,outage`",
  },
};
