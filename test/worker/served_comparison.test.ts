import { env } from "cloudflare:test";
import { afterEach, expect, test, vi } from "vitest";
import { createApp } from "../../src/api/app.ts";
import { loadLabs } from "../../src/labs/lab_entry.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { compareDroppedFiles } from "../../src/web/engine/compare_files.ts";
import { groupFiles } from "../../src/web/engine/group_files.ts";
import { assetsOf, copyOf, dumpOfListed } from "../support/served_copy.ts";

/** When a custom lab replaces a built-in one, the web UI must compare dumps as /v1/diff does. */

const LABS = await loadLabs(REGISTRY);
const app = createApp();
const OPTIONS = { layouts: [], replacing: ["ours"] };
const named = (dumps: Uint8Array[]) => dumps.map((bytes, i) => ({ name: `${i}.bin`, bytes }));

let versions = 0;
function serve(files: ReadonlyMap<string, string>): void {
  const read = assetsOf(files, `${++versions}`);
  const assets = {
    async fetch({ url }: Request) {
      const content = await read(new URL(url).pathname);
      return new Response(content, { status: content === null ? 404 : 200 });
    },
  };
  vi.stubGlobal("fetch", (path: string, init?: RequestInit) =>
    app.request(`https://oracle.test${path}`, init, { ...env, LABS: assets }),
  );
}
afterEach(() => vi.unstubAllGlobals());

/** Compares two dumps in the web UI and with /v1/diff, and checks that the results agree. */
async function compareOnBoth(a: Uint8Array, b: Uint8Array) {
  const body = new FormData();
  body.set("expected", new File([a], "0.bin"));
  body.set("actual", new File([b], "1.bin"));
  const { verdict, first_divergence, published_dumps } = await (
    await fetch("/v1/diff", { method: "POST", body })
  ).json();
  const compared = await compareDroppedFiles({ ...OPTIONS, files: named([a, b]) });
  expect(compared.report).toMatchObject({ verdict, first_divergence });
  expect(compared.report?.published_dumps).toEqual(published_dumps);
  return compared;
}

const withLastByteWrong = (dump: Uint8Array) => dump.with(-1, (dump.at(-1) as number) ^ 1);
const A = dumpOfListed(zab, 0);
/** The offset of `nodes[0].current_epoch`. */
const EPOCH_AT = 17;

test.for(LABS)(
  "a custom copy of $id reports the same fields and runbook rows, but ignores the built-in hashes",
  async (lab) => {
    serve(copyOf(lab));
    for (const index of [0, 1]) {
      const published = dumpOfListed(lab, index);
      const wrong = withLastByteWrong(published);
      const builtIn = await compareDroppedFiles({ layouts: [], files: named([published, wrong]) });
      expect(builtIn.lab?.scenario).not.toBeNull();
      const served = await compareOnBoth(published, wrong);
      expect(builtIn.report?.published_dumps).toHaveLength(1);
      expect(served.report?.published_dumps).toBeUndefined();
      expect(served.report?.first_divergence).toEqual(builtIn.report?.first_divergence);
      expect(served.lab).toEqual({ name: lab.name, scenario: null, replacement: "ours" });
      expect((await compareOnBoth(wrong, published)).isSwapped).toBe(false);
    }
  },
);

test.for([
  ["a renamed field", ["id: current_epoch", "id: era"], A, EPOCH_AT, "nodes[0].era"],
  [
    "an added field",
    ["  - id: node_count", "  - {id: weight, type: u1}\n$&"],
    Uint8Array.of(...A.subarray(0, 8), 7, ...A.subarray(8)),
    EPOCH_AT + 1,
    "nodes[0].current_epoch",
  ],
  ["another magic", ["DSEZAB01", "DSEZAB02"], A.with(7, 0x32), EPOCH_AT, "nodes[0].current_epoch"],
] as const)(
  "fields are named from the custom lab's layout if it has %s",
  async ([, [from, to], dump, at, field]) => {
    serve(copyOf(zab, (layout) => layout.replace(from, to)));
    const { read_as, report } = await compareOnBoth(dump, dump.with(at, 9));
    expect(read_as).toBe("layout");
    expect(report?.first_divergence).toMatchObject({
      field,
      culprit: { text: expect.any(String) },
    });
    expect(report?.reproduce.program).toBe("assay diff 0.bin 1.bin --layout ours/layout.ksy");

    const files = named([dump, dump, dump.with(at, 9)]);
    expect((await groupFiles({ ...OPTIONS, files })).whole.lines.join()).toContain(field);
  },
);

test("other files, and dumps of other labs, are compared as without the served lab", async () => {
  serve(copyOf(zab, (layout) => layout.replace("id: current_epoch", "id: era")));
  const others = LABS.filter((lab) => lab !== zab).map((lab) => dumpOfListed(lab, 0));
  for (const dump of [Uint8Array.of(0, 1, 2), ...others]) {
    const files = named([dump, withLastByteWrong(dump)]);
    expect(await compareDroppedFiles({ ...OPTIONS, files })).toEqual(
      await compareDroppedFiles({ layouts: [], files }),
    );
  }
});

test("a dropped layout takes precedence over the custom lab's", async () => {
  serve(copyOf(zab, (layout) => layout.replace("id: current_epoch", "id: era")));
  const layouts = [{ name: "all.ksy", text: "meta: {id: all}\nseq: [{id: rest, size-eos: true}]" }];
  const files = named([A, A.with(EPOCH_AT, 9)]);
  const { report } = await compareDroppedFiles({ ...OPTIONS, layouts, files });
  expect(report?.first_divergence?.field).toMatch(/^rest/);
});

test("a broken lab doesn't stop a comparison", async () => {
  serve(copyOf(zab, () => "seq: 1"));
  expect((await compareOnBoth(A, A.with(EPOCH_AT, 9))).read_as).toBe("lab");
});

test("a replaced lab's built-in hashes aren't used to say which of three dumps is correct", async () => {
  serve(copyOf(zab));
  const files = named([A, A.with(EPOCH_AT, 9), A.with(EPOCH_AT, 9)]);
  const builtIn = await groupFiles({ layouts: [], files });
  const served = await groupFiles({ ...OPTIONS, files });
  expect(builtIn.whole.lines.join()).toContain("Assay's specification");
  expect(served.whole.lines.join()).not.toContain("Assay's specification");
  expect(served.whole.lines.join()).toContain("nodes[0].current_epoch");
});
