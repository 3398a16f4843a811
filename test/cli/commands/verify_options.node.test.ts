import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { verifyEndpoint } from "../../../src/api/routes/verify/verify.ts";
import { formatHelp } from "../../../src/cli/help/index.ts";
import { serveLabFolders } from "../../../src/cli/lab_folder/open_folder.ts";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { published, runCli, temporaryFolder, write } from "../support.ts";

/**
 * Sends every option of `verify` down every path. An option must take effect or be rejected, and
 * never be dropped on its way.
 */

const cwd = temporaryFolder();
const HASH = "ab".repeat(32);
const WRONG_DUMPS = {
  "built-in": Uint8Array.of(...simulate(published("A")), 0x0a),
  custom: '{"height":40.6}',
};
const REFERENCE = `case "$*" in
  *--digests*) exit 2 ;;
  *--dump-after*) printf '{"height":3.5}' ;;
  *proto*) printf '\\010\\001' ;;
  *tall*) printf '{"height":99.5}' ;;
  *) printf '{"height":40.5}' ;;
esac`;

let oracle: MiniflareOracle;
beforeAll(async () => {
  for (const [kind, dump] of Object.entries(WRONG_DUMPS)) write(cwd, `${kind}.bin`, dump);
  write(cwd, "reference.sh", REFERENCE);
  write(cwd, "suite.tsv", "--tree tall\tA\n");
  write(cwd, "tree.bin", Uint8Array.of(8, 2));
  write(cwd, "one.proto", 'syntax = "proto3"; message Tree { int32 rings = 1; }');
  write(cwd, "two.proto", 'syntax = "proto3"; message Bush {} message Tree { int32 rings = 1; }');
  const folder = join(cwd, "labs/grove");
  mkdirSync(folder, { recursive: true });
  write(folder, "cases.tsv", "--tree short\tA\n--tree tall\tB\n--tree proto\tP\n");
  await runCli(["record", "--lab", folder, "--program", "sh reference.sh"], { cwd });
  oracle = await startOracle({ labs: await serveLabFolders([folder]) });
});
afterAll(() => oracle.stop());

/** Values by option name: true for a flag, and null to omit it. `file` is the dump. */
type Options = Record<string, string | true | null>;

interface Row {
  readonly value: string | true;
  /** Matches the output if and only if the option is passed. */
  readonly effect: RegExp;
  /** The kind of lab that supports the option. The other must reject it. */
  readonly only?: "built-in" | "custom";
  /** Other options that it needs, in any lab or in a custom one. */
  readonly needs?: Options;
  readonly customNeeds?: Options;
}

const WITH_REFERENCE = { reference: "sh reference.sh" };
const PROTOBUF = { file: "tree.bin", scenario: "P" };

const ROWS: Record<string, Row> = {
  lab: { value: "raft", effect: /^MISMATCH {2}raft/ },
  scenario: { value: "B", effect: /^MISMATCH.* B\b/ },
  sha256: { value: HASH, effect: new RegExp(HASH), needs: { file: null, details: true } },
  after: { value: "3", effect: /after (tick|step) 3/, customNeeds: WITH_REFERENCE },
  "no-cause": { value: true, effect: /^TRAILING-BYTES(?!.*\n {2}cause +found)/s, only: "built-in" },
  endpoint: { value: "nowhere", effect: /--endpoint/ },
  details: { value: true, effect: /[0-9a-f]{64}/ },
  format: { value: "tap", effect: /^TAP version/ },
  output: { value: "report.tap", effect: /^(?!TAP)/, needs: { format: "tap" } },
  color: { value: "always", effect: /\[\d+m/ },
  reference: { value: "sh reference.sh tall", effect: /expected 99\.5/, only: "custom" },
  timeout: {
    value: "1",
    effect: /within 1 s/,
    only: "custom",
    customNeeds: { reference: "sleep 2; sh reference.sh" },
  },
  suite: {
    value: "suite.tsv",
    effect: /expected 99\.5/,
    only: "custom",
    customNeeds: WITH_REFERENCE,
  },
  ignore: { value: "height", effect: /^MATCH/, only: "custom" },
  tolerance: { value: "abs=0.2", effect: /^MATCH/, only: "custom" },
  as: { value: "bytes", effect: /^MISMATCH(?!.*height)/, only: "custom" },
  proto: { value: "one.proto", effect: /rings is 2/, only: "custom", customNeeds: PROTOBUF },
  message: {
    value: "Tree",
    effect: /rings is 2/,
    only: "custom",
    customNeeds: { ...PROTOBUF, proto: "two.proto" },
  },
};

/** The route's query parameters. Their effects match the status, followed by the text report. */
const QUERY_ROWS: Record<string, Pick<Row, "value" | "effect" | "only">> = {
  fail: { value: "0", effect: /^200 / },
  format: { value: "tap", effect: /^422 TAP version/ },
  details: { value: "1", effect: /[0-9a-f]{64}/ },
  diagnosis: { value: "0", effect: /^422 (?!.*\n {2}cause +found)/s, only: "built-in" },
};

async function verify(options: Options): Promise<string> {
  const args = Object.entries(options).flatMap(([name, value]) => {
    if (value === null) return [];
    if (value === true) return [`--${name}`];
    return name === "file" ? [value] : [`--${name}`, value];
  });
  const { stdout, stderr } = await runCli(["verify", ...args], { cwd });
  return stdout + stderr;
}

test("every option and query parameter has a row", () => {
  // help.node.test.ts checks that the help lists the accepted options, apart from the global one.
  const options = formatHelp("verify").match(/(?<=^ {2}--)[\w-]+/gm);
  expect(new Set(Object.keys(ROWS))).toEqual(new Set([...options, "color"]));
  expect(new Set(Object.keys(QUERY_ROWS))).toEqual(new Set(Object.keys(verifyEndpoint.query)));
});

describe.each([
  ["local", "built-in", "zab"],
  ["remote", "built-in", "zab"],
  ["local", "custom", "./labs/grove"],
  ["remote", "custom", "grove"],
] as const)("with a %s %s lab", (place, kind, lab) => {
  test.each(Object.entries(ROWS))("--%s takes effect or is rejected", async (name, row) => {
    const endpoint = place === "remote" ? oracle.url : null;
    const needs = { ...row.needs, ...(kind === "custom" && row.customNeeds) };
    const usual = { file: `${kind}.bin`, lab, scenario: "A", endpoint, ...needs };
    const effect = (row.only ?? kind) === kind ? row.effect : `Unknown option '--${name}'`;
    expect(await verify({ ...usual, [name]: row.value })).toMatch(effect);
    expect(await verify(usual)).not.toMatch(effect);
  });
});

describe.each([
  ["built-in", "zab"],
  ["custom", "grove"],
] as const)("posted to a %s lab", (kind, lab) => {
  async function post(parameters: Options): Promise<string> {
    const query = new URLSearchParams({ scenario: "A", format: "text", ...parameters });
    const init = { method: "POST", body: Buffer.from(WRONG_DUMPS[kind]) };
    const response = await fetch(`${oracle.url}/v1/labs/${lab}/verify?${query}`, init);
    return `${response.status} ${await response.text()}`;
  }

  // A custom lab accepts `diagnosis`, but has no search that it could limit.
  const rows = Object.entries(QUERY_ROWS).filter(([, { only = kind }]) => only === kind);
  test.each(rows)("%s takes effect", async (name, { value, effect }) => {
    expect(await post({ [name]: value })).toMatch(effect);
    expect(await post({})).not.toMatch(effect);
  });
});
