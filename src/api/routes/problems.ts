import * as z from "zod";
import { PROBLEMS, type ProblemCode } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { diagnosisWorkOf } from "../http/bindings.ts";
import { DOCUMENT_CACHE } from "../http/conditional.ts";
import { jsonResponse } from "../http/respond.ts";
import { json } from "./declarations.ts";
import { defineEndpoint } from "./endpoint.ts";

const codes = Object.keys(PROBLEMS) as [ProblemCode, ...ProblemCode[]];

/** The command line exits with the same code for every error. */
const EXIT_CODE = 2;

/** Problem details (RFC 9457). */
export const problemSchema = z
  .strictObject({
    type: z.string().describe("A URI reference to the table of error codes"),
    title: z.string(),
    status: z.int(),
    code: z.enum(codes),
    detail: z.string(),
    errors: z.array(
      z.strictObject({
        detail: z.string(),
        parameter: z.string().optional(),
        header: z.string().optional(),
        pointer: z.string().optional().describe("A JSON pointer into the body"),
        offset: z.int().optional().describe("A 0-based offset into the body, in bytes"),
      }),
    ),
  })
  .meta({ id: "Problem" });

const tableSchema = z
  .strictObject({
    problems: z.array(
      z.strictObject({ code: z.enum(codes), status: z.int(), exit: z.int(), title: z.string() }),
    ),
    limits: z.record(z.string(), z.int()),
  })
  .meta({ id: "ProblemTable" });

export const listProblems = defineEndpoint({
  method: "GET",
  path: "/v1/problems",
  operationId: "listProblems",
  summary: "List the error codes and limits",
  description:
    "Returns every error code with its HTTP status, and the named limits that this oracle enforces.",
  query: {},
  takes: "nothing",
  responses: { 200: { description: "The error codes and limits", content: json(tableSchema) } },
  handle({ c }) {
    const problems = codes.map((code) => {
      const { status, title } = PROBLEMS[code];
      return { code, status, exit: EXIT_CODE, title };
    });
    const diagnosis_work = diagnosisWorkOf(c);
    return jsonResponse({ problems, limits: { ...LIMITS, diagnosis_work } }, 200, DOCUMENT_CACHE);
  },
});
