import { Problem, type ProblemItem } from "../../../base/errors.ts";
import { LIMITS } from "../../../base/limits.ts";
import type { InputText } from "../../../base/text/input_text.ts";
import { isDigestsHeading, parseHashLine } from "../../../labs/digests/digest_line.ts";
import type { KnownState, StateKind } from "../../../labs/digests/search.ts";
import type { Scenario } from "../../../labs/lab.ts";
import { choice, withArticle } from "../../../labs/parts/parameter_types.ts";
import {
  bisectResponseSchema,
  renderBisectResponse,
} from "../../../report/runs/bisect_response.ts";
import { parseJsonBody } from "../../bodies/json_body.ts";
import { readTextBody } from "../../bodies/whole_body.ts";
import { FORM_TYPE, JSON_TYPE } from "../../http/media_type.ts";
import { JSON_OR_TEXT } from "../../http/negotiate.ts";
import { originOf } from "../../http/origin.ts";
import { invalidQueryParameter } from "../../http/range.ts";
import { jsonOrText } from "../../http/respond.ts";
import { BODY_HEADERS, DETAILS, formatParameter, json, plain } from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";

/** Locates a field of a submitted state in the request body, for error messages. */
type StatePointer = (index: number, member: "step" | "sha256") => Omit<ProblemItem, "detail">;

/**
 * Validates and deduplicates the submitted states. Throws a Problem that lists every step that is
 * outside the run or has two different hashes.
 */
function knownStates(
  scenario: Scenario,
  digests: readonly KnownState[],
  pointer: StatePointer,
): KnownState[] {
  const { lab, steps } = scenario;
  const problems: ProblemItem[] = [];
  const states = new Map<number, KnownState>();
  for (const [i, { step, sha256: rawHash }] of digests.entries()) {
    const sha256 = rawHash.toLowerCase();
    const other = states.get(step);
    if (step >= steps) {
      const expected = `${withArticle(lab.step_name)} from 0 to ${steps - 1}`;
      problems.push({ ...pointer(i, "step"), detail: `step is ${step}; expected ${expected}` });
    } else if (other !== undefined && other.sha256 !== sha256) {
      const detail = `${lab.step_name} ${step} has two different hashes. Either the program is nondeterministic, or they come from two programs`;
      problems.push({ ...pointer(i, "sha256"), detail });
    } else states.set(step, { step, sha256 });
  }
  if (problems.length > 0) throw new Problem("invalid-body", problems);
  return [...states.values()];
}

/** A known state, and where its line begins in the body, in bytes. */
interface KnownLine extends KnownState {
  readonly offset: number;
}

/**
 * Parses `T sha256` lines in any order; the body may be empty. Throws a Problem that lists every
 * invalid line, or points to the first state over the limit.
 */
function knownLines(input: InputText): KnownLine[] {
  const known: KnownLine[] = [];
  const problems: ProblemItem[] = [];
  for (const { number, offset, text } of input.lines()) {
    const line = parseHashLine(text);
    if (line !== null) {
      known.push({ ...line, offset });
      continue;
    }
    if (known.length + problems.length === 0 && isDigestsHeading(text)) continue;
    const shown = JSON.stringify(text.slice(0, 80));
    problems.push({
      offset,
      detail: `line ${number} is ${shown}; expected "T <64 hex digits>", or JSON {"digests": []}`,
    });
  }
  const max = LIMITS.bisect_digests;
  if (problems.length === 0 && known.length > max) {
    const detail = `the body has ${known.length} states; expected at most ${max}`;
    problems.push({ offset: (known[max] as KnownLine).offset, detail });
  }
  if (problems.length > 0) throw new Problem("invalid-body", problems);
  return known;
}

const EXPECTED =
  '{"digests": []}, or with known hashes {"digests": [{"step": 999, "sha256": "<64 hex digits>"}], "of": "dump"}';

export const bisectEndpoint = defineEndpoint({
  method: "POST",
  path: "/v1/labs/:lab/bisect",
  operationId: "bisect",
  summary: "Find the first wrong tick from a few hashes",
  description:
    "Start with an empty body. The response asks for a tick: run your program with `--dump-after` for that tick, hash the output, " +
    "and post all the hashes you have so far. For a run of n ticks, it takes about log2(n) requests to find the first wrong tick. The " +
    "last response also shows what a correct run does in that tick. The search assumes that once the state is wrong, it stays wrong.",
  query: {
    of: {
      type: choice("dump", "digest"),
      description:
        "Which hashes a plain-text body contains: `dump` (the default) for hashes of `--dump-after` output, or `digest` for hashes printed by `--digests`",
    },
    format: formatParameter(JSON_OR_TEXT),
    details: DETAILS,
  },
  takes: "run",
  requestBody: {
    description:
      `Up to ${LIMITS.bisect_digests} hashes, either as \`TICK SHA256\` lines or as \`{"digests": ` +
      '[{"step": 999, "sha256": "…"}]}`. You can leave in the trailing `-` that `sha256sum` prints.',
    content: {
      [JSON_TYPE]: { schema: "BisectRequest" },
      ...plain(FORM_TYPE, "application/octet-stream"),
      "text/plain": {
        example: "999 16af5aa6dbd5ce09b259755f3339d6cf23966ce115b0e30d9c2990487783047d\n",
      },
    },
  },
  headers: BODY_HEADERS,
  responses: {
    200: {
      description: "The next ticks to send, or the first wrong tick",
      content: json(bisectResponseSchema, "text/plain"),
    },
  },
  async handle({ c, lab, scenario, query, bodyType, runContext }) {
    if (scenario.steps === 0) {
      throw new Problem("invalid-parameters", [
        {
          detail: `the run has no ${lab.step_name}s; use a scenario with at least one`,
        },
      ]);
    }
    const origin = originOf(c.req.url);
    const input = await readTextBody(c.req.raw, LIMITS.bisect_body_bytes, runContext);
    // Detect JSON by its brace too, because curl -d and fetch() default to other media types.
    const isJson = bodyType === JSON_TYPE || input.text.trimStart().startsWith("{");
    const { known, of } = isJson
      ? await readObject(scenario, input.text, query.of)
      : { known: readLines(scenario, input), of: query.of ?? "dump" };
    // Imported on demand to keep Worker startup fast.
    const { bisect: bisectStates } = await import("../../../engine/bisect.ts");
    const answer = await bisectStates(scenario, known, of, { runContext, origin });
    return jsonOrText(query.format, answer, () =>
      renderBisectResponse(scenario, answer, query.details === true),
    );
  },
});

/** Parses known hashes from JSON, whose `of` field says which kind they are. */
async function readObject(
  scenario: Scenario,
  text: string,
  kindInQuery: StateKind | undefined,
): Promise<{ known: KnownState[]; of: StateKind }> {
  if (kindInQuery !== undefined) {
    throw invalidQueryParameter("of", 'with a JSON body, put "of" in the body, not in the query');
  }
  const { digests, of } = await parseJsonBody(text, "BisectRequest", EXPECTED);
  const known = knownStates(scenario, digests, (index, member) => ({
    pointer: `/digests/${index}/${member}`,
  }));
  return { known, of };
}

function readLines(scenario: Scenario, input: InputText): KnownState[] {
  const lines = knownLines(input);
  return knownStates(scenario, lines, (index) => ({ offset: lines[index]?.offset ?? 0 }));
}
