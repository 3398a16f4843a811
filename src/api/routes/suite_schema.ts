import * as z from "zod";
import { NAME_LIST, SWITCH } from "../http/query.ts";
import { REPORT_QUERY } from "./report_response.ts";

/** The body and the query of a posted suite. */

const postedCaseSchema = z
  .strictObject({
    name: z.string().describe("The name of a case of the suite"),
    dump: z.string().optional().describe("The dump in base64"),
    sha256: z.string().optional().describe("The hash of the dump, instead of the dump"),
    hash: z.string().optional().describe("In a built-in lab: what the program printed as its hash"),
    digests: z.string().optional().describe("The output of `--digests`, or its hash"),
    events: z.string().optional().describe("In a built-in lab: the output of `--events`"),
    exit: z.int().optional().describe("The exit code; negative after a signal"),
    stderr: z.string().optional().describe("The error output"),
  })
  .meta({ id: "PostedCase" });

export const postedSuiteSchema = z
  .strictObject({ cases: z.array(postedCaseSchema) })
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
