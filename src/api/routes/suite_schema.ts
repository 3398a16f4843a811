import * as z from "zod";
import { LIMITS } from "../../base/limits.ts";
import { sentHashSchema } from "../../report/schema.ts";
import { NAME_LIST, SWITCH } from "../http/query.ts";
import { REPORT_QUERY } from "./report_response.ts";

/** The body and the query of a posted suite. */

/** Generated clients send null for a missing member. */
const postedCaseSchema = z
  .strictObject({
    name: z.string().describe("The name of a case of the suite"),
    dump: z.string().nullish().describe("The dump in base64"),
    sha256: sentHashSchema.nullish().describe("The hash of the dump, instead of the dump"),
    hash: z.string().nullish().describe("In a built-in lab: what the program printed as its hash"),
    digests: z.string().nullish().describe("The output of `--digests`, or its hash"),
    events: z.string().nullish().describe("In a built-in lab: the output of `--events`"),
    exit: z.int().nullish().describe("The exit code; negative after a signal"),
    stderr: z.string().nullish().describe("The error output"),
  })
  .meta({ id: "PostedCase" });

export const postedSuiteSchema = z
  .strictObject({ cases: z.array(postedCaseSchema).max(LIMITS.job_starts) })
  .meta({ id: "PostedSuite" });

export const SUITE_QUERY = {
  ...REPORT_QUERY,
  diagnosis: { type: SWITCH, description: "With 0, the answer comes sooner but names no cause" },
  require: {
    type: NAME_LIST,
    description:
      "The outputs and optional flags that the program must have, such as `dump,digests,outage`",
  },
  without: {
    type: NAME_LIST,
    description:
      "Optional flags that the program never gets, because they mean something else to it, such as `dump,outage`",
  },
};
