import { env } from "cloudflare:test";
import { describe, expect, test } from "vitest";
import { createApp } from "../../src/api/app.ts";
import { hex } from "../../src/base/hex.ts";
import { LIMITS } from "../../src/base/limits.ts";
import { sha256Hex } from "../../src/base/sha256.ts";
import { manifestText } from "../../src/custom_labs/golden/manifest.ts";
import { fileOfAsset, indexText, LAB_INDEX } from "../../src/custom_labs/lab_files.ts";
import {
  HEX_AS_BASE64,
  TEXT_FIELD,
  URL_ENCODED,
} from "../../src/diagnose/transport/corruption_bugs.ts";
import type { Bug } from "../../src/labs/parts/bug.ts";
import type { Report } from "../../src/report/schema.ts";
import { integrationRows, quickIf } from "../support/deep.ts";
import { orchardDump, orchardFiles } from "../support/orchard.ts";
import { dumpOf, type ProblemBody } from "./client.ts";

/** Tests that both verify routes accept every request encoding, for built-in and custom labs. */

const app = createApp();
const text = (content: string) => new TextEncoder().encode(content);

/** Builds the files of a custom lab with one case per dump, and no layout. */
async function labWith(dumps: Record<string, Bytes>) {
  const lab = new Map<string, string | Uint8Array>();
  const cases = new Map();
  for (const [name, dump] of Object.entries(dumps)) {
    cases.set(name, { flags: name, size_bytes: dump.length, sha256: await sha256Hex(dump) });
    lab.set(`golden/${name}.bin`, dump);
  }
  const facts = { program: "./odd", layout_sha256: null };
  const rows = Object.keys(dumps).map((name) => `${name}\t${name}\n`);
  return lab
    .set("cases.tsv", rows.join(""))
    .set("golden/manifest.json", manifestText({ ...facts, cases }));
}

/** Dumps that could be mistaken for a form, a hash or JSON, or that a wrong encoding corrupts. */
const ODD = {
  signed: text(`sha256=${"1".repeat(64)}`),
  listed: text("sha256=none&size=3"),
  named: text(`hash=${"3".repeat(64)}`),
  field: text("dump=all%20of%20it"),
  upload: text('--own\r\nContent-Disposition: form-data; name="a"\r\n\r\n1\r\n--own--\r\n'),
  checksum: text(`${"2".repeat(64)}\n`),
  digits: Uint8Array.from(atob("0123456789abcdef"), (character) => character.charCodeAt(0)),
  record: text('{"id": "0123456789abcdef"}'),
  binary: Uint8Array.of(1, 0, 0, 13, 0, 0, 0, 200, 0, 10, 0),
};
const files: Record<string, Map<string, string | Uint8Array>> = {
  orchard: orchardFiles(),
  odd: await labWith(ODD),
};
const LABS = {
  async fetch({ url }: Request): Promise<Response> {
    const path = decodeURIComponent(new URL(url).pathname);
    const file = fileOfAsset(path);
    const content =
      path === LAB_INDEX
        ? indexText(Object.keys(files).map((id) => ({ id, version: "forms" })))
        : file && files[file.id]?.get(file.path);
    return new Response(content as BodyInit | undefined, {
      status: content === undefined ? 404 : 200,
    });
  },
};

type Bytes = Uint8Array<ArrayBuffer>;
interface Sent {
  readonly body: BodyInit;
  readonly headers?: Record<string, string>;
}

const post = async (path: string, sent: Sent) =>
  app.request(`https://oracle.test${path}`, { method: "POST", ...sent }, { ...env, LABS });
const reportOf = async (path: string, sent: Sent) => (await post(path, sent)).json<Report>();

const typed = (type: string, body: BodyInit): Sent => ({ body, headers: { "Content-Type": type } });
const json = (value: unknown) => typed("application/json", JSON.stringify(value));
const urlEncoded = (body: BodyInit) => typed("application/x-www-form-urlencoded", body);
const base64 = (bytes: Bytes) => btoa(String.fromCharCode(...bytes));

/**
 * Builds a multipart form. Each part is given as its Content-Disposition parameters and content.
 */
function form(...parts: readonly [string, string | Bytes][]): Sent {
  const pieces = parts.flatMap(([parameters, content]) => [
    `--cut\r\nContent-Disposition: form-data; ${parameters}\r\n\r\n`,
    content,
    "\r\n",
  ]);
  return typed("multipart/form-data; boundary=cut", new Blob([...pieces, "--cut--\r\n"]));
}
const FILE = 'name="dump"; filename="dump.bin"';
const HASH = 'name="sha256"';
const HASH_FILE = `${HASH}; filename="hash.txt"`;

function gzipped({ body, headers }: Sent): Sent {
  const stream = new Response(body).body?.pipeThrough(new CompressionStream("gzip"));
  return { body: stream as BodyInit, headers: { ...headers, "Content-Encoding": "gzip" } };
}

const DUMP_FORMS: Record<string, (dump: Bytes, sha256: string) => Sent> = {
  "curl's default type": urlEncoded,
  text: (dump) => typed("text/plain; charset=utf-8", dump),
  "an unknown type": (dump) => typed("application/x-dump", dump),
  "a file": (dump) => form([FILE, dump]),
  "a file in a part named sha256": (dump) => form([HASH_FILE, dump]),
  "a part without a file name": (dump) => form(['name="upload"', dump]),
  "a file and its hash": (dump, sha256) => form([HASH, sha256], [FILE, dump]),
  "a file and its hash as a file": (dump, sha256) => form([HASH_FILE, sha256], [FILE, dump]),
  "a compressed form": (dump) => gzipped(form([FILE, dump])),
  base64: (dump) => json({ dump: base64(dump), sha256: null }),
  "base64 in lines": (dump) => json({ dump: base64(dump).replace(/.{76}/g, "$&\n") }),
  "base64 and its hash": (dump, sha256) => json({ dump: base64(dump), sha256 }),
  "compressed JSON": (dump) => gzipped(json({ dump: base64(dump) })),
};

const zab = () => dumpOf("zab", "scenario=D");
const orchard = async () => new Uint8Array(orchardDump(7, 40, 12));
const ZAB = "/v1/labs/zab/verify?scenario=D";
const INFERRED = "/v1/verify?fail=0";

describe.each([
  ["zab", ZAB, zab],
  ["zab", INFERRED, zab],
  ["orchard", "/v1/labs/orchard/verify?scenario=spring", orchard],
  ["orchard", INFERRED, orchard],
])("a dump of %s at %s", (lab, path, expectedDump) => {
  // Without a scenario in the URL, the oracle can't tell which orchard case a wrong dump is from.
  const isRecognised = lab === "zab" || path !== INFERRED;
  const verdicts = isRecognised ? ["match", "trailing-bytes"] : ["match"];
  test.each(verdicts)(
    "gets the same report in every form: %s",
    quickIf(path !== INFERRED),
    async (verdict) => {
      const correct = await expectedDump();
      const dump = verdict === "match" ? correct : Uint8Array.of(...correct, 10);
      const raw = await reportOf(path, typed("application/octet-stream", dump));
      expect(raw.verdict).toBe(verdict);
      for (const [name, send] of Object.entries(DUMP_FORMS)) {
        expect(await reportOf(path, send(dump, await sha256Hex(dump))), name).toEqual(raw);
      }
      expect(raw.answer).toBe(await (await post(`${path}&format=text`, { body: dump })).text());
    },
  );

  test(
    "may be replaced by its hash, except where the request declares a dump",
    quickIf(path !== INFERRED),
    async () => {
      const sha256 = await sha256Hex(await expectedDump());
      const line = `${sha256}  dump.bin\n`;
      for (const sent of [
        typed("text/plain", line),
        form([HASH, line]),
        form([HASH_FILE, line]),
        urlEncoded(`sha256=${sha256}\n`),
        { body: new URLSearchParams({ sha256: line }) },
        json({ sha256 }),
        json({ sha256: `${sha256.toUpperCase()}\r\n` }),
      ]) {
        const actual = { sha256, size_bytes: null };
        expect(await reportOf(path, sent)).toMatchObject({ verdict: "match", actual });
      }
      const dumps = [
        typed("application/octet-stream", sha256),
        typed("application/octet-stream", `sha256=${sha256}`),
        form([FILE, sha256]),
      ];
      for (const sent of [...dumps, json({ dump: btoa(sha256) })]) {
        expect((await post(path, sent)).headers.get("Assay-Verdict")).not.toBe("match");
      }
    },
  );

  const OTHER = "0".repeat(64);
  test.each<[string, (dump: Bytes) => Sent]>([
    ["the form has 2 files", (dump) => form([FILE, dump], [FILE, dump])],
    ["the form is empty", () => form()],
    ["the form is empty", () => form(['name="dump"; filename=""', ""])],
    ['"dump" is the string "dump.bin"', () => form(['name="dump"', "dump.bin"])],
    ['"scenario" is the string "B"', (dump) => form([FILE, dump], ['name="scenario"', "B"])],
    ["sha256 is not a hash", (dump) => form([FILE, dump], [HASH, "abc"])],
    ["sha256 is not a hash", () => urlEncoded("sha256=abc")],
    ["the form has 2 fields", () => urlEncoded(`sha256=${OTHER}&seed=1`)],
    ["belongs in the URL", () => urlEncoded(`scenario=B&sha256=${OTHER}`)],
    ["belongs in the URL", () => json({ scenario: "B", sha256: OTHER })],
    ["sha256 appears twice", () => form([HASH, OTHER], [HASH, OTHER])],
    ["but the dump hashes to", (dump) => form([FILE, dump], [HASH, OTHER])],
    ["but the dump hashes to", (dump) => json({ dump: base64(dump), sha256: OTHER })],
    ["dump is not base64", () => json({ dump: "a-b_" })],
    ["sha256 is missing", () => json({ dump: null })],
    ["dump is [1]", () => json({ dump: [1] })],
  ])("is rejected in an invalid request: %s", quickIf(path !== INFERRED), async (words, send) => {
    const problem = await (await post(path, send(await expectedDump()))).json<ProblemBody>();
    expect(problem).toMatchObject({
      code: "invalid-body",
      detail: expect.stringContaining(words),
    });
  });

  test.each([
    ["hash", `hash=${OTHER}`],
    ["sha-256", `sha-256=${OTHER}`],
    ["hash", `seed=1&hash=${OTHER}`],
  ])(
    "gets the same error from curl -d and -F for a hash field misnamed %s: %s",
    async (name, body) => {
      const problemOf = async (sent: Sent) => (await post(path, sent)).json<ProblemBody>();
      const { detail } = await problemOf(form([`name="${name}"`, OTHER]));
      expect(await problemOf(urlEncoded(body))).toMatchObject({ code: "invalid-body", detail });
    },
  );
});

const oddCase = (name: string) => `/v1/labs/odd/verify?scenario=${name}`;

describe.each<[Bug, (dump: Bytes) => Sent]>([
  [URL_ENCODED, (dump) => urlEncoded(`dump=${hex(dump).replace(/../g, "%$&")}`)],
  [HEX_AS_BASE64, (dump) => json({ dump: hex(dump) })],
  [
    TEXT_FIELD,
    (dump) => {
      const body = new FormData();
      body.append("dump", new TextDecoder().decode(dump).replace(/\r\n?|\n/g, "\r\n"));
      return { body };
    },
  ],
])("wrong request encoding %# is a mismatch, and is reported as the cause", (bug, send) => {
  integrationRows(1, ["/v1/labs/kv/verify?scenario=A", "/v1/verify"])("at %s", async (path) => {
    const { verdict, diagnosis } = await reportOf(path, send(await dumpOf("kv", "scenario=A")));
    const findings = [{ bug: bug.id }];
    expect({ verdict, diagnosis }).toMatchObject({ verdict: "mismatch", diagnosis: { findings } });
  });

  const names = bug === TEXT_FIELD ? (["binary"] as const) : (["binary", "record"] as const);
  test.each(names)("in a served lab: %s", async (name) => {
    const answer = expect.stringContaining(bug.title);
    expect(await reportOf(oddCase(name), send(ODD[name]))).toMatchObject({
      verdict: "mismatch",
      answer,
    });
  });
});

test.each(Object.entries(ODD))(
  "a custom lab's dump isn't mistaken for a form or a hash: %s",
  async (name, dump) => {
    const expected = { verdict: "match", actual: { size_bytes: dump.length } };
    for (const sent of [urlEncoded(dump), form([HASH_FILE, dump]), json({ dump: base64(dump) })]) {
      expect(await reportOf(oddCase(name), sent)).toMatchObject(expected);
    }
    const unnamed = name === "checksum" ? form([HASH_FILE, dump]) : urlEncoded(dump);
    expect(await reportOf(INFERRED, unnamed)).toMatchObject(expected);
  },
);

test("a custom lab reads sha256=HASH as a hash, unless its own dump has that form", async () => {
  const verdictOf = async (name: keyof typeof ODD) =>
    (await reportOf(oddCase(name), urlEncoded(`sha256=${await sha256Hex(ODD[name])}`))).verdict;
  expect([await verdictOf("record"), await verdictOf("signed")]).toEqual(["match", "mismatch"]);
});

test("a wrong dump that looks like a misnamed hash is a mismatch if the lab's dump looks like a form", async () => {
  for (const name of ["named", "listed"]) {
    const report = await reportOf(oddCase(name), urlEncoded(`hash=${"4".repeat(64)}`));
    expect(report).toMatchObject({ verdict: "mismatch", actual: { size_bytes: 69 } });
  }
  const sent = urlEncoded(`sha256=${await sha256Hex(ODD.named)}`);
  expect(await reportOf(oddCase("named"), sent)).toMatchObject({ verdict: "match" });
});

test.each(["zab", "odd"])("%s asks for the scenario in the URL", async (lab) => {
  const response = await post(`/v1/labs/${lab}/verify`, form(['name="scenario"', "A"]));
  const detail = expect.stringContaining("missing scenario in the URL");
  expect(await response.json()).toMatchObject({ status: 400, detail });
});

test("/v1/verify asks for the lab and scenario if a dump is too large", async () => {
  const body = new Uint8Array(LIMITS.kept_submission_bytes + 1);
  const detail = expect.stringContaining("specify the lab and scenario");
  expect(await (await post("/v1/verify", { body })).json()).toMatchObject({ status: 413, detail });
});

test("an empty file is an empty dump", async () => {
  for (const sent of [form([FILE, ""]), json({ dump: "" })]) {
    expect(await reportOf(ZAB, sent)).toMatchObject({ actual: { size_bytes: 0 } });
  }
});

test("a dump of several chunks is read whole", async () => {
  const dump = Uint8Array.from({ length: 300_001 }, (_, at) => at % 251);
  const encoded = btoa(Array.from(dump, (byte) => String.fromCharCode(byte)).join(""));
  const actual = { sha256: await sha256Hex(dump), size_bytes: dump.length };
  for (const sent of [form([FILE, dump]), json({ dump: encoded })]) {
    expect(await reportOf(`${ZAB}&diagnosis=0`, sent)).toMatchObject({ actual });
  }
});

test.each([
  [ZAB, LIMITS.wrapped_dump_bytes],
  ["/v1/verify", LIMITS.kept_submission_bytes],
  ["/v1/labs/orchard/verify?scenario=spring", LIMITS.recorded_body_bytes],
])("a form for %s is rejected if its dump exceeds %i bytes", async (path, max) => {
  const response = await post(path, form([FILE, new Uint8Array(max + 1)]));
  const detail = expect.stringContaining(`more than ${max} bytes`);
  expect(await response.json()).toMatchObject({ status: 413, detail });
});

test("a raw dump labelled as JSON is rejected, even after the same dump was accepted as base64", async () => {
  const dump = await zab();
  expect((await post(ZAB, json({ dump: base64(dump) }))).status).toBe(200);
  const headers = { "Content-Type": "application/json", "Content-Length": `${dump.length}` };
  expect((await post(ZAB, { body: dump, headers })).status).toBe(400);
});

describe("a form that is sent as a raw dump", () => {
  test.each([
    [ZAB, "application/octet-stream"],
    [ZAB, "application/octet-stream; boundary=cut"],
    [ZAB, "text/plain"],
    [INFERRED, "application/octet-stream"],
  ])("is rejected at %s with the type %s", async (path, type) => {
    const response = await post(path, typed(type, form([FILE, await zab()]).body));
    expect(response.status).toBe(415);
    expect(await response.text()).toContain("Content-Type must be multipart/form-data");
  });

  test("is rejected if its part is an attachment, as curl sends it with another type", async () => {
    const head = '--cut\r\nContent-Disposition: attachment; name="dump"\r\n\r\n';
    const body = new Blob([head, await zab(), "\r\n--cut--\r\n"]);
    expect((await post(ZAB, typed("application/octet-stream", body))).status).toBe(415);
  });

  test("isn't confused with debug text that begins with dashes", async () => {
    const body = new Blob(["--- dump ---\r\n", await zab()]);
    const { answer } = await reportOf(ZAB, typed("application/octet-stream", body));
    expect(answer).toContain("Debug text is printed");
  });

  test.each(["/v1/labs/odd/verify?scenario=upload", INFERRED])(
    "may be a custom lab's dump at %s",
    async (path) => {
      const report = await reportOf(path, typed("application/octet-stream", ODD.upload));
      expect(report.verdict).toBe("match");
    },
  );
});
