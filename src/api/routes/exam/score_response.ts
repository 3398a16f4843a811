import { Problem, type ProblemItem } from "../../../base/errors.ts";
import { EMPTY_SHA256, SHA256_DIGITS } from "../../../base/hash_text.ts";
import { LIMITS } from "../../../base/limits.ts";
import type { RunContext } from "../../../base/run_context.ts";
import type { InputText } from "../../../base/text/input_text.ts";
import { CASE_HEADING, splitLineCells } from "../../../base/text/line_cells.ts";
import { chooseAnswer } from "../../../exam/answer/choose_answer.ts";
import { conclusionOf, diagnosisForCase, hasOneCause } from "../../../exam/cause/conclusion.ts";
import {
  checkHashes,
  type HashesOfSuite,
  type SubmittedHashes,
} from "../../../exam/curl_job/score_hashes.ts";
import { renderAnswers, renderRemarks } from "../../../exam/text/answer_text.ts";
import { buildExam } from "../../../exam/verdict/exam_of.ts";
import { instantiateScenario } from "../../../labs/define.ts";
import type { Lab } from "../../../labs/lab.ts";
import type { Registry } from "../../../labs/lab_entry.ts";
import { courseMarkOfDump } from "../../../labs/parts/course.ts";
import type { Suite } from "../../../labs/parts/suite.ts";
import { labIdsOf } from "../../../labs/registry.ts";
import { usualScenarioId } from "../../../labs/usual_names.ts";
import { computeVersions } from "../../../labs/version.ts";
import { causeSuffix } from "../../../report/blocks.ts";
import { diagnosisDocument } from "../../../report/diagnosis/diagnosis_messages.ts";
import { causesOf } from "../../../report/report_summary.ts";
import { parseJsonBody, pointerTo } from "../../bodies/json_body.ts";
import { readTextBody } from "../../bodies/whole_body.ts";
import { JSON_TYPE } from "../../http/media_type.ts";
import { originOf } from "../../http/origin.ts";
import { jsonOrText, verdictStatus } from "../../http/respond.ts";
import { findSuite } from "../../labs/documents.ts";
import type { ParsedRequest } from "../endpoint.ts";
import type { ScoredSuite } from "./score_schema.ts";

const EXPECTED = '{"hashes": {"ID": "<64 hex digits>", …}}';
const EXPECTED_LINE = "expected ID HASH, or ID HASH DIGESTS_HASH, with 64 hex digits in each hash";

type ScoreCall = Omit<ParsedRequest<"lab", Record<string, never>>, "query"> & {
  readonly query: { readonly format: "json" | "text"; readonly fail?: boolean | undefined };
};

export async function scoreResponse({
  c,
  registry,
  lab,
  query,
  bodyType,
  runContext,
}: ScoreCall): Promise<Response> {
  const suite = findSuite(lab, c.req.param("suite") ?? "");
  const input = await readTextBody(c.req.raw, LIMITS.score_body_bytes, runContext);
  const hashes =
    bodyType === JSON_TYPE
      ? await hashesOfJson(lab, suite, input.text)
      : hashesOfLines(lab, suite, input);

  const answer = await scoredDocument(lab, suite, hashes, registry, runContext);
  const isPassed = answer.score.scenarios.passed === answer.score.scenarios.total;
  const { status } = verdictStatus({ verdict: isPassed ? "match" : "mismatch" }, query.fail);
  const text = () => renderScored(answer, isPassed, originOf(c.req.url));
  return jsonOrText(query.format, answer, text, { status });
}

/** Scores the hashes and diagnoses the wrong ones. */
async function scoredDocument(
  lab: Lab,
  suite: Suite,
  hashes: HashesOfSuite,
  registry: Registry,
  runContext: RunContext,
): Promise<ScoredSuite> {
  const checked = await checkHashes(lab, suite, hashes, registry, runContext);
  const scenarios = checked.scenarios.map((scored) => {
    const { scenario, verdict, actual, actual_digests, findings } = scored;
    const { id, title, sha256: expected, digests_sha256: expected_digests } = scenario;
    const rawDiagnosis = findings?.diagnosis ?? null;
    const diagnosis = rawDiagnosis && diagnosisDocument(lab, rawDiagnosis);
    const hashes = { expected, actual, expected_digests, actual_digests };
    return { id, title, verdict, ...hashes, diagnosis };
  });
  const cases = checked.scenarios.map(({ scenario, verdict, actual }, i) => {
    const name = scenario.id;
    if (verdict === "missing") return { name, outcome: "trouble" as const, report: null };
    const run = instantiateScenario(lab, scenario);
    const report = {
      scenario: name,
      parameters: run.parameters,
      verdict: actual === scenario.sha256 ? ("match" as const) : ("mismatch" as const),
      diagnosis: scenarios[i]?.diagnosis ?? null,
      ...courseMarkOfDump(run),
    };
    return { name, outcome: verdict, report };
  });
  const conclusion = conclusionOf(lab, cases, checked.diagnosis);
  return {
    lab: lab.id,
    // In each diagnosis, drop the bugs that other scenarios rule out.
    scenarios: scenarios.map((scored) => {
      const isConcluded = conclusion !== null && scored.diagnosis !== null;
      return isConcluded
        ? { ...scored, diagnosis: diagnosisForCase(conclusion, scored.diagnosis) }
        : scored;
    }),
    score: checked.score,
    conclusion,
    versions: await computeVersions(lab),
  };
}

function renderScored(
  { lab, scenarios, score, conclusion, versions }: ScoredSuite,
  isPassed: boolean,
  origin: string,
): string {
  const { suite } = score;
  const facts = { program: "", lab, suite: suite.id, versions };
  const answer = chooseAnswer(buildExam(facts, [], [], { score, conclusion }));
  const lines = [
    `${isPassed ? "PASSED" : "FAILED"}  ${lab}`,
    ...renderAnswers([answer], { origin }).flat(),
    ...scenarios.map(({ id, verdict, expected, actual, diagnosis }) => {
      const onlyDigestsDiffer = verdict === "failed" && actual === expected;
      const what = onlyDigestsDiffer
        ? ": the final dump is correct, but an earlier state is wrong"
        : "";
      const causes =
        diagnosis && hasOneCause(conclusion) ? answer.lead.causes : causesOf(diagnosis);
      return `${id}  ${verdict}${what}${causeSuffix(causes)}`;
    }),
    ...renderRemarks([answer]),
  ];
  return `${lines.join("\n")}\n`;
}

async function hashesOfJson(lab: Lab, suite: Suite, text: string): Promise<HashesOfSuite> {
  const body = await parseJsonBody(text, "SuiteHashes", EXPECTED);
  const problems: ProblemItem[] = [];
  const byId = (member: "hashes" | "digests"): Map<string, string> => {
    const hashById = new Map<string, string>();
    for (const [name, hash] of Object.entries(body[member])) {
      const id = usualScenarioId(labIdsOf(lab), suite.scenarios, name);
      const pointer = pointerTo([member, name]);
      if (!isScenario(suite, id)) problems.push({ pointer, detail: unknownId(suite, name) });
      else if (hashById.has(id)) problems.push({ pointer, detail: givenTwice(id) });
      hashById.set(id, hash);
    }
    return hashById;
  };
  const [hashes, digests] = [byId("hashes"), byId("digests")];
  for (const id of digests.keys()) {
    if (hashes.has(id) || !isScenario(suite, id)) continue;
    const detail = `${id} is missing from hashes; send its dump's hash too`;
    problems.push({ pointer: pointerTo(["digests", id]), detail });
  }
  if (problems.length > 0) throw new Problem("invalid-body", problems);
  return new Map(
    [...hashes].map(([id, hash]) => [id, givenHashes(hash, digests.get(id))] as const),
  );
}

function givenTwice(id: string): string {
  return `${id} appears twice; send it once`;
}

function givenHashes(sha256: string, digests: string | undefined): SubmittedHashes {
  const digestsHash = digests?.toLowerCase() ?? null;
  return {
    sha256: sha256.toLowerCase(),
    // Every suite run has at least one step, so empty output means that --digests is unsupported.
    digests_sha256: digestsHash === EMPTY_SHA256 ? null : digestsHash,
  };
}

/**
 * Parses `ID HASH` or `ID HASH DIGESTS_HASH` lines, which may end with sha256sum's `-`. A bare id,
 * as a shell loop prints after a crash, means no hash. Errors include the line's offset.
 */
function hashesOfLines(lab: Lab, suite: Suite, input: InputText): HashesOfSuite {
  const hashes = new Map<string, SubmittedHashes | null>();
  const problems: ProblemItem[] = [];
  for (const { number, offset, text } of input.lines()) {
    const [name = "", hash = "", ...more] = splitLineCells(text);
    const [digests, ...rest] = more.at(-1) === "-" ? more.slice(0, -1) : more;
    const id = usualScenarioId(labIdsOf(lab), suite.scenarios, name);
    const isHeading = hashes.size === 0 && problems.length === 0 && CASE_HEADING.test(name);
    if (isHeading && !isScenario(suite, id)) continue;
    const areHashes =
      SHA256_DIGITS.test(hash) &&
      (digests === undefined || SHA256_DIGITS.test(digests)) &&
      rest.length === 0;
    const refuse = (detail: string): void => {
      problems.push({ offset, detail: `line ${number}: ${detail}` });
    };
    if (!isScenario(suite, id)) refuse(unknownId(suite, name));
    else if (hashes.has(id)) refuse(givenTwice(id));
    else if (hash !== "" && !areHashes) {
      const shown = JSON.stringify(text.slice(0, 100));
      refuse(`the hash of ${id} is invalid: ${shown}; ${EXPECTED_LINE}`);
    }
    hashes.set(id, areHashes ? givenHashes(hash, digests) : null);
  }
  if (problems.length === 0 && hashes.size === 0) {
    problems.push({ offset: 0, detail: `the body has no lines; ${EXPECTED_LINE}` });
  }
  if (problems.length > 0) throw new Problem("invalid-body", problems);
  return hashes;
}

function isScenario({ scenarios }: Suite, id: string): boolean {
  return scenarios.some((scenario) => scenario.id === id);
}

function unknownId({ id: suite, scenarios }: Suite, id: string): string {
  const known = scenarios.map((scenario) => scenario.id).join(", ");
  return `the ${suite} suite has no scenario ${JSON.stringify(id.slice(0, 80))}; expected one of ${known}`;
}
