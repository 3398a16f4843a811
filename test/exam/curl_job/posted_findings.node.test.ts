import { expect, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { PostedSuite } from "../../../src/exam/curl_job/posted_suite.ts";
import { jobOf } from "../answer/drawn_ports.ts";
import { playJob } from "./played_job.ts";

/** Runs a job whose program prints one output of each size. The exam analyses every output. */
function playSizes(sizes: readonly number[], finding: unknown) {
  return playJob(
    (flags) => ({ stdout: "x".repeat(Number(flags)) }),
    async (posted: PostedSuite) => {
      const findings: unknown[] = [];
      for (const [i, size] of sizes.entries()) {
        const request = { name: `${i}.events`, flags: String(size) };
        findings.push(
          posted.execute(request) && (await posted.analyseOnce(request, async () => finding)),
        );
      }
      posted.deliverFindings();
      return findings;
    },
  );
}

const LARGE = LIMITS.reposted_bytes + 1;

test.each([[null], ["none"], [{ tick: 3, actual: { key: "ä \n\ud800,", value: null } }]])(
  "a large output is posted once, before the final request, and its finding %j is preserved",
  async (finding) => {
    const { result, posts } = await playSizes([LARGE], finding);
    expect(result).toEqual([finding]);
    expect(posts).toEqual([[], [], ["0.events"], []]);
  },
);

test("a small output takes no further request", async () => {
  expect((await playSizes([1000], 1)).posts).toEqual([[], [], ["0.events"]]);
});

test("a finding that is larger than its output isn't saved in a note", async () => {
  const { posts } = await playSizes([LARGE], "x".repeat(LARGE));
  expect(posts).toEqual([[], [], ["0.events"]]);
});

test("outputs that were replaced by notes still count towards the total size limit", async () => {
  const size = LIMITS.recorded_body_bytes / 2 + 1;
  const { result, posts } = await playSizes([size, size], 1);
  expect(result).toEqual([1, undefined]);
  expect(posts.flat()).toEqual(["0.events"]);
});

test("a corrupted note is rejected", async () => {
  const [request, bytes] = [{ name: "0.events", flags: "" }, new Uint8Array(1000)];
  const output = { sha256: "", size: bytes.length, head: new Uint8Array() };
  const executions = new Map([[request.name, { code: 0, stderr: "", output }]]);
  const post = (files, notes) => new PostedSuite({ program: "p", executions, files, notes }, false);
  const first = post(new Map([[request.name, bytes]]), new Map());
  await first.analyseOnce(request, async () => ({ tick: 3 }));
  const [[name, word]] = first.instructions.notes;
  const read = (note: string) =>
    post(new Map(), new Map([[name, note]])).analyseOnce(request, async () => null);
  expect(await read(word)).toEqual({ tick: 3 });
  for (const note of [word.slice(0, -1), word.slice(1), "1"])
    await expect(read(note)).rejects.toMatchObject({ code: "invalid-body" });
});

test("a failing job posts an event log once", async () => {
  const outputs = ["dump", "digests", "events"];
  const { posts } = await jobOf({ rules: "assay", mistake: "a wrong published dump", outputs });
  expect(posts.flat().filter((name) => name.endsWith(".events"))).toHaveLength(1);
  expect(posts.at(-1).filter((name) => name.endsWith(".events"))).toEqual([]);
});
