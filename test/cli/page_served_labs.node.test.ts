import { afterAll, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { serveLabFolders } from "../../src/cli/lab_folder/open_folder.ts";
import { type MiniflareOracle, startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { defaultSubject } from "../../src/report/links/page_url.ts";
import { resolvePaste } from "../../src/web/engine/resolve_paste.ts";
import { hashOfFlags } from "../../src/web/engine/run_hash.ts";
import { verifyServedRun } from "../../src/web/engine/served_labs.ts";
import { readPaste } from "../../src/web/model/paste/read_paste.ts";
import { writeLab } from "./lab_folder/input_lab.ts";
import { runCli } from "./support.ts";

/** Tests the web UI's jobs for custom labs against a real oracle. */

const hashOf = (n) => String(n).padStart(64, "0");
const SUITE = 'files: s.json\ncases: "[]"\nname: name\ninput: in';
const CASES = JSON.stringify([
  { name: "chosen", in: "a", n: 1, ext: 1 },
  { name: "other", in: "b", n: 2 },
]);
const [CHOSEN, OTHER] = ["s/chosen-ca978112", "s/other-3e23e816"];
const rows = Array.from({ length: 3 }, (_, n) => `--n ${n}\tc${n}\t${hashOf(n)}`);

const realFetch = fetch;
let oracle: MiniflareOracle;
/** Each request's URL and response. */
let traffic = "";

beforeAll(async () => {
  const recorded = writeLab(SUITE, { "s.json": CASES }, "recorded");
  await runCli(["record", "--lab", recorded, "--program", "cat"]);
  oracle = await startOracle({
    labs: await serveLabFolders([
      writeLab(`${SUITE}\nexpected: [n, {optional: ext}]`, { "s.json": CASES }, "answered"),
      writeLab("output: hash", { "cases.tsv": rows.join("\n") }, "flags"),
      recorded,
    ]),
  });
  vi.stubGlobal("location", { origin: oracle.url });
  vi.stubGlobal("fetch", async (path) => {
    const response = await realFetch(oracle.url + path);
    traffic += `${path}\n${await response.clone().text()}\n`;
    return response;
  });
});
beforeEach(() => {
  traffic = "";
});
afterAll(() => {
  vi.unstubAllGlobals();
  return oracle.stop();
});

const previewOf = (id, scenarios = [], total = 2) => ({ id, program: "PROGRAM", scenarios, total });

function paste(text, lab, chosen = null) {
  const context = { lab, labs: [lab], chosen, isLabOpen: true, isTyped: false };
  return resolvePaste({ text, paste: readPaste(text, [lab]), context });
}

test.each(["answered", "recorded"])(
  "a verdict in the %s suite downloads one case, and equals the oracle's",
  async (lab) => {
    const body = '{"n": 7}';
    const subject = defaultSubject(lab, CHOSEN);
    expect(await paste(body, previewOf(lab), subject)).toEqual({ kind: "dump", subject });
    const report = await verifyServedRun({ subject, submission: new TextEncoder().encode(body) });
    expect(traffic).toContain(CHOSEN);
    expect(traffic).not.toContain(OTHER);
    const url = `${oracle.url}/v1/labs/${lab}/verify?scenario=${CHOSEN}`;
    expect(await (await realFetch(url, { method: "POST", body })).json()).toMatchObject(report);
  },
);

test("another case's pasted name replaces the chosen case, and isn't sent", async () => {
  const action = await paste(OTHER, previewOf("answered"), defaultSubject("answered", CHOSEN));
  expect(action).toEqual({ kind: "link", fragment: expect.stringContaining("other") });
  expect(traffic).not.toMatch(/^\/v1\/.*other/m);
});

test("a pasted title selects its case, unless a case is chosen", async () => {
  const lab = previewOf("answered");
  expect(await paste("other\n", lab)).toMatchObject({ fragment: expect.stringContaining("other") });
  expect(await paste("other", lab, defaultSubject("answered", CHOSEN))).toMatchObject({
    kind: "dump",
  });
});

test("pasted flags match a case that the page's preview lacks", async () => {
  const lab = previewOf("flags", [{ id: "c0", flags: "--n 0", sha256: hashOf(0) }], 3);
  expect(await paste("./run --n 2", lab)).toMatchObject({ kind: "flags" });
  expect(await hashOfFlags({ lab, text: "./run --n 2" })).toMatchObject({ sha256: hashOf(2) });
  await expect(hashOfFlags({ lab, text: "--n 3" })).rejects.toThrow("None of the cases");
});
