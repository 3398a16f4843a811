import type { JSONObject, Tool as ListedTool } from "@modelcontextprotocol/server";
import { bytesOfBase64 } from "../../base/base64.ts";
import { Problem } from "../../base/errors.ts";
import { SENT_SHA256 } from "../../base/hash_text.ts";
import { bytesOfHex } from "../../base/hex.ts";
import {
  COMPARE_OPTIONS,
  type CompareOption,
  describeOption,
} from "../../files/diff/compare_options.ts";
import { parameterTextsOf } from "../../labs/parts/parameter_types.ts";

/** The tools for coding agents. Each calls an API endpoint, and inherits its limits and errors. */

export type Arguments = Readonly<Record<string, unknown>>;

/** A request to the API: a GET, or a POST if it has a body. */
export interface ApiRequest {
  readonly path: string;
  /** Omitted for FormData, which sets its own Content-Type. */
  readonly type?: "application/json" | "application/octet-stream";
  readonly body?: string | Uint8Array<ArrayBuffer> | FormData;
}

export interface Tool {
  readonly name: string;
  readonly title: string;
  readonly description: string;
  readonly input: ListedTool["inputSchema"];
  /** How to get a shorter response, if a smaller scenario isn't the only way. */
  readonly ifTooLarge?: string;
  /** Translates a tool call. Throws a Problem if the arguments contradict each other. */
  toRequest(args: Arguments): ApiRequest;
}

const INTEGER = { type: "integer" };
const NULL = { type: "null" };
const SHA256 = { type: "string", pattern: SENT_SHA256.source };

/** A list of numbers or tuples, as in the `parameters` of a JSON response. */
const NUMBER_LIST = {
  type: "array",
  items: { anyOf: [INTEGER, { type: "array", items: INTEGER }] },
};

const SCENARIO = {
  scenario: {
    type: "string",
    description: "A scenario id, such as A from list_labs or R042 from an exam log",
  },
  parameters: {
    type: "object",
    additionalProperties: { anyOf: [{ type: "string" }, INTEGER, NUMBER_LIST, NULL] },
    description:
      "The lab's parameters, keyed by name, as the tools return them. Pass 64-bit numbers as strings. Call list_labs with `lab` to see what is available. If you also set `scenario`, pass only parameters that select a state within its run, such as replica and stop",
  },
};

const AFTER = {
  type: "integer",
  minimum: 0,
  description:
    "Use the state after this tick or operation, counting from 0, instead of the final state",
};

export function toolsOf(labs: readonly string[]): readonly Tool[] {
  const lab = { type: "string", enum: [...labs], description: "The lab" };
  return [
    {
      name: "list_labs",
      title: "Labs",
      description:
        "Lists the labs. Set `lab` to get that lab's parameters and their ranges, its scenarios and their hashes, its dump layout and its invariants.",
      input: objectOf({ lab }, []),
      toRequest: ({ lab }) => ({ path: lab === undefined ? "/v1/labs" : `/v1/labs/${lab}` }),
    },
    {
      name: "expected",
      title: "Expected dump",
      description:
        "Simulates a scenario and returns either the expected dump's hash and size, or every field in the dump with its offset.",
      input: objectOf(
        {
          lab,
          ...SCENARIO,
          after: AFTER,
          as: { type: "string", enum: ["hash", "annotated"], description: "Default: hash" },
        },
        ["lab"],
      ),
      toRequest: (args) => {
        const resource = args["as"] === "annotated" ? "expected/annotated" : "expected";
        return { path: pathOf(resource, args, ["after"]) };
      },
    },
    {
      name: "verify",
      title: "Verify a dump, a hash or digests",
      description:
        "Compares a program's output with the expected output. For a dump, returns the verdict, the first divergence (offset, node, field and both values) and its likely cause. For --digests or --events output, returns the first wrong tick or event and its cause. Pass exactly one of sha256, dump_hex, dump_base64, digests or events.",
      input: objectOf(
        {
          lab,
          ...SCENARIO,
          after: AFTER,
          sha256: {
            ...SHA256,
            description: "The dump's hash, if you aren't sending the dump itself",
          },
          dump_hex: {
            type: "string",
            pattern: "^([0-9A-Fa-f]{2}|\\s)*$",
            description: "The hex-encoded dump. White space between bytes is ignored",
          },
          dump_base64: {
            type: "string",
            description: "The base64-encoded dump (RFC 4648, section 4)",
          },
          digests: {
            type: "string",
            description: "The program's --digests output: one `<step> <hash>` line per step",
          },
          events: { type: "string", description: "The program's --events output" },
          format: FORMAT,
          details: DETAILS,
        },
        ["lab"],
      ),
      toRequest: verifyRequest,
    },
    {
      name: "diff",
      title: "Compare two dumps from any program",
      description:
        "Finds where two files first differ, and what was inserted or removed. No lab is required. Pass a Kaitai Struct layout to get field names in the report.",
      input: objectOf(
        {
          expected_base64: {
            type: "string",
            description: "The expected dump, base64-encoded (RFC 4648, section 4)",
          },
          actual_base64: { type: "string", description: "The dump to check" },
          ...Object.fromEntries(COMPARE_OPTIONS.map((option) => [option.name, argumentOf(option)])),
          format: FORMAT,
        },
        ["expected_base64", "actual_base64"],
      ),
      ifTooLarge: "use the text format, or compare smaller files",
      toRequest: diffRequest,
    },
    {
      name: "explain",
      title: "Explain why a program fails",
      description:
        "Finds the bug that explains everything you have observed from a program: a known bug, or one or more changed rules. It needs dozens of runs, so if you have a shell, use `assay exam` instead. Start with no observations. Each response tells you which scenarios to run next. The server is stateless, so send all your observations with every call.",
      input: objectOf(
        {
          lab,
          observations: {
            type: "array",
            description: "One entry for each scenario that you ran",
            items: {
              type: "object",
              properties: {
                ...SCENARIO,
                scenario: {
                  anyOf: [{ type: "string" }, NULL],
                  description: "The id that explain gave the scenario; null if it has none",
                },
                sha256: {
                  anyOf: [SHA256, NULL],
                  description:
                    "The hash of the program's dump; null if it doesn't support the scenario",
                },
                digests_sha256: {
                  ...SHA256,
                  description: "The SHA-256 of the program's complete --digests output",
                },
                events_sha256: {
                  ...SHA256,
                  description: "The SHA-256 of the program's complete --events output",
                },
                digests: { type: "array", items: SHA256, description: "The hash after each step" },
              },
              additionalProperties: false,
            },
          },
          format: FORMAT,
          details: DETAILS,
        },
        ["lab", "observations"],
      ),
      ifTooLarge: "use the text format, without details",
      toRequest: ({ lab, observations, format, details }) => ({
        path: `/v1/labs/${lab}/explain?format=${format ?? "text"}${details ? "&details=1" : ""}`,
        type: "application/json",
        body: JSON.stringify({
          observations: (observations as Arguments[]).map((sent) => ({ sha256: null, ...sent })),
        }),
      }),
    },
    {
      name: "trace",
      title: "Trace a correct run",
      description:
        "Shows each node's state in a correct run, after every tick or operation that changes something. Set all=true to include every tick, and events=true to add messages, timers and proposals.",
      input: objectOf(
        {
          lab,
          ...SCENARIO,
          from: { type: "integer", minimum: 0, description: "The first step. Default: 0" },
          until: { type: "integer", minimum: 0, description: "Stop before this step" },
          events: { type: "boolean" },
          all: { type: "boolean" },
        },
        ["lab"],
      ),
      ifTooLarge: "use a smaller range (from, until) or a smaller scenario",
      toRequest: ({ events, all, ...args }) => {
        const switches = { changes: all ? undefined : 1, events: events ? 1 : undefined };
        const names = ["from", "until", "changes", "events"];
        return { path: pathOf("trace", { ...args, ...switches }, names) };
      },
    },
  ];
}

const FORMAT = { type: "string", enum: ["text", "json"], description: "Default: text" };
const DETAILS = {
  type: "boolean",
  description: "Include all findings in the text report",
};

function objectOf(properties: JSONObject, required: string[]): Tool["input"] {
  return { type: "object", properties, required, additionalProperties: false };
}

/**
 * Builds a lab route's path, with the scenario and any arguments listed in `names` as its query.
 */
function pathOf(resource: string, args: Arguments, names: readonly string[]): string {
  const query = new URLSearchParams(scenarioOf(args));
  for (const name of names) if (args[name] !== undefined) query.set(name, String(args[name]));
  return `/v1/labs/${args["lab"]}/${resource}?${query}`;
}

/** Converts the scenario arguments to query parameters. */
function scenarioOf({ scenario, parameters }: Arguments): [string, string][] {
  const texts = parameterTextsOf(parameters ?? {});
  return scenario === undefined ? texts : [["scenario", String(scenario)], ...texts];
}

const SUBMISSIONS = ["sha256", "dump_hex", "dump_base64", "digests", "events"];

function verifyRequest(args: Arguments): ApiRequest {
  const sent = SUBMISSIONS.filter((name) => args[name] !== undefined);
  const [name] = sent;
  if (name === undefined || sent.length > 1) {
    const what = sent.length === 0 ? "missing output" : `can't combine ${sent.join(" and ")}`;
    throw invalidArguments(`${what}; pass exactly one of ${SUBMISSIONS.join(", ")}`);
  }
  const submission = String(args[name]);
  // A mismatch is a result, so it must not become a tool error.
  const query = { format: "text", ...args, details: args["details"] ? 1 : undefined, fail: 0 };
  const options = ["format", "details", "fail"];
  if (name === "digests" || name === "events") {
    if (args["after"] !== undefined) {
      throw invalidArguments(
        `after can't be combined with ${name}, which cover every step; omit after`,
      );
    }
    const type = "application/octet-stream";
    return { path: pathOf(`${name}/verify`, query, options), type, body: submission };
  }
  const path = pathOf("verify", query, ["after", ...options]);
  if (name === "sha256") {
    return { path, type: "application/json", body: JSON.stringify({ sha256: submission }) };
  }
  const body =
    name === "dump_hex" ? bytesOfHex(submission.replace(/\s/g, "")) : fromBase64(submission, name);
  return { path, type: "application/octet-stream", body };
}

function argumentOf(option: CompareOption): JSONObject {
  const description = describeOption(option);
  switch (option.kind) {
    case "flag":
      return { type: "boolean", description };
    case "text":
      return { type: "string", description };
    case "list":
      return { type: "array", items: { type: "string" }, description };
    case "file":
      return { type: "string", description: `The contents of ${option.fileName}. ${description}` };
  }
}

function diffRequest(args: Arguments): ApiRequest {
  const body = new FormData();
  for (const name of ["expected", "actual"]) {
    const argument = `${name}_base64`;
    body.append(name, new Blob([fromBase64(String(args[argument]), argument)]), name);
  }
  for (const option of COMPARE_OPTIONS) {
    const { name } = option;
    for (const value of [args[name] ?? []].flat()) {
      if (option.kind === "file") body.append(name, new Blob([String(value)]), option.fileName);
      else body.append(name, String(option.kind === "flag" ? Number(value) : value));
    }
  }
  return { path: `/v1/diff?format=${args["format"] ?? "text"}&fail=0`, body };
}

function invalidArguments(detail: string): Problem {
  return new Problem("invalid-parameters", [{ detail }]);
}

function fromBase64(content: string, argument: string): Uint8Array<ArrayBuffer> {
  const bytes = bytesOfBase64(content);
  if (bytes !== null) return bytes;
  throw invalidArguments(
    `${argument} is not base64; use the standard alphabet (RFC 4648, section 4)`,
  );
}
