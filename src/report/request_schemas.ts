import * as z from "zod/mini";
import { SENT_SHA256 } from "../base/hash_text.ts";
import { LIMITS } from "../base/limits.ts";

/**
 * The schemas that both validate and document JSON request bodies. They use "zod/mini", because the
 * Worker's build stubs out "zod". Import only types from here into startup code.
 */

function described<T extends z.ZodMiniType>(schema: T, description: string): T {
  const copy = z.clone(schema);
  z.globalRegistry.add(copy, { description });
  return copy;
}

/** Give every list a limit: zod rejects a longer list before it checks any entry. */
function listOf<T extends z.ZodMiniType>(entry: T, max: number) {
  return z.array(entry).check(z.maxLength(max));
}

/** An optional field accepts null, which generated clients send for a missing field. */
function orNull<T extends z.ZodMiniType>(schema: T) {
  return z._default(z.nullable(schema), null);
}

const text = z.string();
/** `abort` lets zod stop at the first wrong hash in a large body. */
const hash = text.check(
  z.regex(SENT_SHA256, { abort: true }),
  z.overwrite((sent) => sent.slice(0, 64).toLowerCase()),
);
/** Integers or tuples of them. No parameter has more than a partition. */
const numberList = listOf(z.unknown(), 2 * LIMITS.partition_pairs).check(
  z.refine((list) => list.flat().every(Number.isSafeInteger)),
);
/** Includes every form in which responses give a parameter. */
const parameters = z.record(text, z.nullable(z.union([text, z.int(), numberList])));

const dumpHash = described(hash, "The dump's hash");
const base64Dump = described(text, "The dump, base64-encoded when sent in JSON");

const postedCase = z.strictObject({
  name: described(text, "The name of a case in the suite"),
  dump: described(z.nullish(text), "The base64-encoded dump"),
  sha256: described(z.nullish(hash), "The dump's hash, as an alternative to `dump`"),
  hash: described(z.nullish(text), "The hash that the program printed. Built-in labs only"),
  digests: described(z.nullish(text), "The `--digests` output, or its hash"),
  events: described(z.nullish(text), "The `--events` output. Built-in labs only"),
  exit: described(
    z.nullish(z.int()),
    "The exit code, which is negative if a signal killed the program",
  ),
  stderr: described(z.nullish(text), "What the program wrote to stderr"),
});

const hashedCase = z.strictObject({
  scenario: described(orNull(text), "A scenario id, as an alternative to `parameters`"),
  parameters: described(
    z._default(parameters, {}),
    "The scenario's parameters, as in a query string or in the `parameters` of a response",
  ),
  hash: described(orNull(hash), "The hash that the program printed"),
  dump: described(orNull(hash), "The SHA-256 of the --dump output"),
  digests: described(orNull(hash), "The SHA-256 of the complete --digests output"),
});
export type HashedCase = z.infer<typeof hashedCase>;

const knownState = z.strictObject({
  step: described(z.int().check(z.minimum(0)), "A tick or operation in the run, counting from 0"),
  sha256: described(hash, "The hash of the state after that step"),
});

/** No more hashes of 64 digits fit in a body. */
const MAX_DIGESTS = LIMITS.explain_body_bytes / 64;

const observation = z.strictObject({
  scenario: described(
    orNull(text),
    "A scenario id from one of the lab's suites. If you omit it, send `parameters`",
  ),
  parameters: described(
    z._default(parameters, {}),
    "The lab's parameters, keyed by name. If you also set `scenario`, send either all of its parameters, or only those that select a state within its run",
  ),
  sha256: described(
    z.nullable(hash),
    "The hash that the program prints when run without an output flag; null if it produced no result",
  ),
  digests_sha256: described(
    orNull(hash),
    "The SHA-256 of the --digests output; null if the program rejects that flag",
  ),
  digests: described(
    orNull(listOf(hash, MAX_DIGESTS)),
    "The digests themselves, one per step, if the oracle asked for them",
  ),
  events_sha256: described(
    orNull(hash),
    "The SHA-256 of the --events output; null if the program rejects that flag. A cause can't be proven without this hash",
  ),
});
export type SubmittedObservation = z.infer<typeof observation>;

/** The MCP SDK validates the messages themselves. */
const mcpMessage = z.record(text, z.unknown());

/** Keyed by their OpenAPI ids. Keep those stable, because generated clients refer to them. */
export const REQUEST_SCHEMAS = {
  ScenarioSubmission: z.clone(parameters),
  HashSubmission: described(
    z.union([
      z.strictObject({ sha256: dumpHash, dump: z.nullish(base64Dump) }),
      z.strictObject({ sha256: z.nullish(dumpHash), dump: base64Dump }),
    ]),
    "A hash or a dump. If you send both, they must agree",
  ),
  PostedSuite: z.strictObject({
    cases: described(listOf(postedCase, LIMITS.job_starts), "The program's output for each case"),
  }),
  SuiteHashes: z.strictObject({
    hashes: described(z.record(text, hash), "The hash for each scenario, keyed by scenario id"),
    digests: described(
      z._default(z.record(text, hash), {}),
      "The SHA-256 of the complete `--digests` output for some or all of the scenarios, keyed by scenario id",
    ),
  }),
  VerdictsRequest: z.strictObject({
    cases: described(
      listOf(hashedCase, LIMITS.verdict_cases),
      "The scenarios to check, with their hashes",
    ),
  }),
  BisectRequest: z.strictObject({
    digests: described(
      listOf(knownState, LIMITS.bisect_digests),
      "The state hashes you have collected so far, in any order. Start with an empty array",
    ),
    of: described(
      z._default(z.enum(["dump", "digest"]), "dump"),
      "`dump` for hashes of --dump-after output, or `digest` for hashes printed by --digests",
    ),
  }),
  ExplainRequest: z.strictObject({
    observations: described(
      listOf(observation, LIMITS.evidence_cases),
      "Everything the program has printed so far, with one entry per scenario. Start with an empty array",
    ),
    timer_fits: described(
      z._default(listOf(text, LIMITS.timer_fits), []),
      "Timer constants to try, taken from `first_difference.timer.fits` in an event log report",
    ),
  }),
  LabFilesRequest: z.strictObject({
    paths: described(listOf(text, LIMITS.batch_files), "The files to read"),
  }),
  McpMessages: z.union([listOf(mcpMessage, LIMITS.mcp_batch_messages), mcpMessage]),
};
export type RequestSchemaId = keyof typeof REQUEST_SCHEMAS;
export type RequestBodies = { [Id in RequestSchemaId]: z.infer<(typeof REQUEST_SCHEMAS)[Id]> };

for (const [id, schema] of Object.entries({ ...REQUEST_SCHEMAS, PostedCase: postedCase })) {
  z.globalRegistry.add(schema, { ...z.globalRegistry.get(schema), id });
}
