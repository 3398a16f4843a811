import * as z from "zod";
import { Problem } from "../../base/errors.ts";
import { SHA256_DIGITS } from "../../base/hash_text.ts";
import { LIMITS } from "../../base/limits.ts";
import { describeFileName, hashInFile } from "../../base/text/sent_instead.ts";
import type { Recognition } from "../../diagnose/recognition/recognise.ts";
import { verify as verifyDump } from "../../front_door/verify.ts";
import { scenarioOfSuite } from "../../labs/define.ts";
import { choice } from "../../labs/parts/parameter_types.ts";
import { withGuess } from "../../report/guessed_report.ts";
import {
  describeAmbiguity,
  describeShownParameters,
  guessOf,
} from "../../report/runs/scenario_words.ts";
import { expectedOf } from "../http/expected_store.ts";
import { FORM_TYPE, JSON_TYPE } from "../http/media_type.ts";
import { originOf } from "../http/origin.ts";
import { servedLabs } from "../http/recorded_labs.ts";
import type { RequestRunContext } from "../http/request_run_context.ts";
import { readHash, readWholeBody } from "../http/whole_body.ts";
import { BODY_HEADERS } from "./declarations.ts";
import { defineEndpoint } from "./endpoint.ts";
import type { BodyKind } from "./offered_lab.ts";
import { REPORT_QUERY, REPORT_RESPONSES, reportResponse } from "./report_response.ts";

export const hashBodySchema = z
  .strictObject({ sha256: z.string().regex(SHA256_DIGITS) })
  .meta({ id: "HashSubmission" });

/** Documents a request with a dump of at most `max` bytes or with a hash. */
const dumpOrHash = (max: number) => ({
  requestBody: {
    description: `The dump as raw bytes, at most ${max}, or its hash as JSON. As a form or without a type, the hash may be plain text. Content-Encoding may be gzip.`,
    content: {
      "application/octet-stream": {
        example: null,
        is: "a dump, as by curl --data-binary @FILE",
      },
      // `curl --data-binary @dump` sends this type by default, and the shortest command should work.
      [FORM_TYPE]: { example: null },
      [JSON_TYPE]: { schema: hashBodySchema, is: "a hash" },
    },
  },
  headers: BODY_HEADERS,
});

/** An exam posts a program's --dump as application/octet-stream, and a hash in its place must not pass. */
function bodyKindOf(mediaType: string): BodyKind {
  if (mediaType === JSON_TYPE) return "hash";
  return mediaType === "application/octet-stream" ? "dump" : "untyped";
}

/** How far to examine a submission, by the value of `diagnosis`. */
const DEPTHS = { "0": "place", bugs: "bugs", "1": "diagnosis" } as const;

export const verify = defineEndpoint({
  method: "POST",
  path: "/v1/labs/:lab/verify",
  operationId: "verify",
  summary: "Check a dump or a hash",
  description:
    "The status is 200 whether the dump is correct or wrong; the report has the verdict, and so does the header Assay-Verdict. " +
    "With fail=1, the status is 422 unless the verdict is `match`, for `curl --fail`.",
  query: {
    ...REPORT_QUERY,
    diagnosis: {
      type: choice("0", "bugs", "1"),
      description:
        "How far to look for the cause. 0: only say where the dump differs. bugs: try the known bugs. 1 (default): also try " +
        "mutations, which takes the longest",
    },
  },
  takes: "state",
  isForAnyLab: true,
  ...dumpOrHash(LIMITS.body_bytes),
  responses: REPORT_RESPONSES,
  async handle({ c, scenario, query, bodyType }) {
    const until = DEPTHS[query.diagnosis ?? "1"];
    const depth = { until, isBrief: query.format === "text" && query.details !== true };
    const { report, command, cacheableDump } = await scenario.check(bodyKindOf(bodyType), depth);
    const name = `${report.lab}/${report.scenario ?? "scenario"}`;
    const response = await reportResponse(report, query, [name, command]);
    if (cacheableDump !== null) c.set("cacheable", { response, dump: cacheableDump });
    return response;
  },
});

export const verifyAny = defineEndpoint({
  method: "POST",
  path: "/v1/verify",
  operationId: "verifyAny",
  summary: "Check a dump or a hash without naming its scenario",
  description:
    "Recognises the lab by the first bytes of the dump and the scenario by its contents, or both by the hash of a correct dump. " +
    "The report names them. Served labs come first. A wrong dump may look like another scenario's, so a CI job should name the scenario: " +
    "POST /v1/labs/{lab}/verify.",
  query: REPORT_QUERY,
  takes: "nothing",
  ...dumpOrHash(LIMITS.kept_submission_bytes),
  responses: REPORT_RESPONSES,
  async handle({ c, registry, query, bodyType, runContext }) {
    const origin = originOf(c.req.url);
    const { sha256, dump } = await readDumpOrHash(c.req.raw, bodyKindOf(bodyType), runContext);
    const served = await servedLabs(c);
    if (served.length > 0) {
      const { verifyInServedLabs } = await import("./verify_served.ts");
      const own = await verifyInServedLabs(c, registry, served, dump ?? sha256 ?? "", runContext);
      if (own)
        return reportResponse(own, query, [`${own.lab}/${own.scenario}`, own.reproduce.program]);
    }
    // Imported on demand, because few requests need it.
    const { recognise, recogniseHash } = await import("../../diagnose/recognition/recognise.ts");
    const found =
      dump === null
        ? await recogniseHash(sha256 ?? "", registry)
        : await recognise(dump, registry, runContext);
    const { lab, scenario, guess } = requireRecognised(found, dump);
    runContext.declareCost(scenario.weight, scenario.steps);
    const { expected } = await expectedOf(c, scenario, runContext);
    runContext.release();
    const report = await verifyDump(expected, dump ?? sha256 ?? "", {
      registry,
      runContext,
      origin,
    });
    const name = `${lab.id}/${report.scenario}`;
    return reportResponse(withGuess(report, guess), query, [name, scenario.command]);
  },
});

async function readDumpOrHash(request: Request, kind: BodyKind, runContext: RequestRunContext) {
  if (kind === "hash") return { sha256: await readHash(request, runContext), dump: null };
  const body = await readWholeBody(request, LIMITS.kept_submission_bytes, runContext);
  const sha256 = kind === "untyped" ? hashInFile(body) : null;
  return { sha256, dump: sha256 === null ? body : null };
}

/** The recognised lab and scenario. Throws a Problem if there are none. */
function requireRecognised(found: Recognition | null, dump: Uint8Array | null) {
  if (found !== null && found.scenario !== null) {
    return {
      lab: found.lab,
      scenario: scenarioOfSuite(found.lab, found.scenario),
      guess: guessOf(found),
    };
  }
  const advice = "name the scenario with POST /v1/labs/{lab}/verify";
  let detail =
    (dump && describeFileName(dump)) ?? `the body doesn't begin like a dump of any lab; ${advice}`;
  if (found?.ambiguous_with !== undefined) {
    const why = describeAmbiguity(found.ambiguous_with);
    detail = `the body identifies no scenario: ${why}; name yours with POST /v1/labs/${found.lab.id}/verify?scenario=ID`;
  } else if (dump === null) detail = `no listed scenario has this hash; ${advice}`;
  else if (found !== null) {
    const { lab, shown } = found;
    const what = `a dump of ${lab.id}, but of no listed scenario: it shows ${describeShownParameters(shown)}`;
    detail = `the body is ${what}; give your parameters to POST /v1/labs/${lab.id}/verify`;
  }
  throw new Problem("invalid-body", [{ detail }]);
}
