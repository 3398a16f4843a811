import * as z from "zod";
import { Problem } from "../../../base/errors.ts";
import { LIMITS } from "../../../base/limits.ts";
import type { ServedLab } from "../../../custom_labs/lab_files.ts";
import type { ParameterType } from "../../../labs/parts/parameter_types.ts";
import { caseMatchesSchema } from "../../../report/links/case_matches.ts";
import { parseJsonBody } from "../../bodies/json_body.ts";
import { readTextBody } from "../../bodies/whole_body.ts";
import type { AppContext } from "../../http/app_env.ts";
import { servedLabs } from "../../http/custom_labs.ts";
import { FORM_TYPE, JSON_TYPE } from "../../http/media_type.ts";
import { originOf } from "../../http/origin.ts";
import { jsonResponse, NO_STORE_HEADERS } from "../../http/respond.ts";
import { BODY_HEADERS, json, plain } from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";

const WORD: ParameterType<string> = {
  name: "text",
  expected: "a string",
  pattern: "^.+$",
  parse: (word) => (word === "" ? null : word),
  format: (value) => value,
  toJson: (value) => value,
  shrink: () => [],
};

const LAB = { type: WORD, description: "The name of the custom lab" };

export const getLabFile = defineEndpoint({
  method: "GET",
  path: "/v1/lab-files",
  operationId: "getLabFile",
  summary: "Download a file from a custom lab",
  description: "`assay exam --endpoint URL --lab NAME` uses this route to read the lab's files.",
  query: {
    lab: LAB,
    path: {
      type: WORD,
      description: "The path relative to the lab's folder, such as `golden/spring.bin`",
    },
    scenario: {
      type: WORD,
      description:
        "The full name of a case inside a suite's files. The lab's list of files and its manifest then cover only that case. Any other name changes nothing",
    },
  },
  takes: "nothing",
  responses: { 200: { description: "The file", content: plain("application/octet-stream") } },
  async handle({ c, query: { lab = "", path = "", scenario } }) {
    const served = await findServedLab(c, lab);
    const { serveLabFile } = await import("./serve_lab_files.ts");
    return serveLabFile(c, served, path, scenario);
  },
});

const labFilesSchema = z
  .strictObject({
    files: z
      .array(
        z
          .string()
          .nullable()
          .describe("The base64-encoded file. If null, request the file with GET"),
      )
      .describe(
        "The files, in request order. If there are fewer files than paths, request the remaining paths again",
      ),
  })
  .meta({ id: "LabFiles" });

export const readLabFiles = defineEndpoint({
  method: "POST",
  path: "/v1/lab-files",
  operationId: "readLabFiles",
  summary: "Download several small files from a custom lab",
  description: `Returns the files base64-encoded. An entry is null if the file is missing or larger than ${LIMITS.batch_file_bytes} bytes.`,
  query: { lab: LAB },
  takes: "nothing",
  requestBody: {
    description: `A JSON object with up to ${LIMITS.batch_files} paths, relative to the lab's folder.`,
    content: { [JSON_TYPE]: { schema: "LabFilesRequest" }, ...plain(FORM_TYPE, "text/plain") },
  },
  headers: BODY_HEADERS,
  responses: { 200: { description: "The files", content: json(labFilesSchema) } },
  async handle({ c, query: { lab = "" }, runContext }) {
    const served = await findServedLab(c, lab);
    const body = await readTextBody(c.req.raw, LIMITS.batch_paths_bytes, runContext);
    const expected = '{"paths": ["golden/spring.bin", …]}';
    const { paths } = await parseJsonBody(body.text, "LabFilesRequest", expected);
    const { readSmallFiles } = await import("./serve_lab_files.ts");
    runContext.declareCost(LIMITS.batch_answer_bytes);
    await runContext.begin();
    return jsonResponse({ files: await readSmallFiles(c, served, paths) }, 200, NO_STORE_HEADERS);
  },
});

export const findLabCases = defineEndpoint({
  method: "GET",
  path: "/v1/lab-cases",
  operationId: "findLabCases",
  summary: "Search a custom lab's cases",
  description: `Returns the first ${LIMITS.found_cases} matches.`,
  query: { lab: LAB, search: { type: WORD, description: "Words from a case's name or title" } },
  takes: "nothing",
  responses: { 200: { description: "The cases", content: json(caseMatchesSchema) } },
  async handle({ c, registry, query: { lab = "", search = "" } }) {
    const served = await findServedLab(c, lab);
    const { openLabAdapter, withLabFileProblems } = await import("../../labs/custom_adapter.ts");
    const { searchCases } = await import("../../labs/search_cases.ts");
    const opened = await openLabAdapter(c, registry, served);
    const found = await withLabFileProblems(lab, searchCases(opened, search, originOf(c.req.url)));
    return jsonResponse(found, 200, NO_STORE_HEADERS);
  },
});

async function findServedLab(c: AppContext, lab: string): Promise<ServedLab> {
  const labs = await servedLabs(c);
  const served = labs.find(({ id }) => id === lab);
  if (served !== undefined) {
    c.set("labId", served.id);
    return served;
  }
  const ids = labs.map(({ id }) => id).join(", ");
  const known = ids === "" ? "this oracle has no custom labs" : `expected one of ${ids}`;
  const detail = `unknown custom lab ${JSON.stringify(lab.slice(0, 80))}; ${known}`;
  throw new Problem("not-found", [{ parameter: "lab", detail }]);
}
