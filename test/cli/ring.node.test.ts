import { expect, test, vi } from "vitest";
import { ring } from "../support/ring/index.ts";
import { runCli, temporaryFolder, write } from "./support.ts";

/** Adds a lab to the registry, for both the command line and the web UI's engine. */
vi.mock("../../src/labs/registry.ts", async () => {
  const { registryOf } = await import("../../src/labs/lab_entry.ts");
  const { zab } = await import("../../src/labs/zab/index.ts");
  const { ring: another } = await import("../support/ring/index.ts");
  return { REGISTRY: registryOf([zab, another]), AUTO_SUITES: {}, labIdsOf: ({ id }) => ({ id }) };
});

const [R1] = ring.suites[0].scenarios;
const HASH = R1?.sha256 ?? "";

test.each([
  ["labs", 0, "program ringctl"],
  ["expected --lab ring --scenario R1", 0, HASH],
  ["expected --lab ring --seed 1 --stations 3 --ticks 40 --begins first", 0, HASH],
  [`verify --lab ring --scenario R1 --sha256 ${HASH}`, 0, "MATCH  ring scenario R1"],
  ["trace --lab ring --scenario R1 --until 5 --events", 0, "passes the token on with"],
  ["trace --lab ring --scenario R1 --format svg", 0, "</svg>"],
  ["mutant ring value-kept --seed 1 --stations 3 --ticks 40", 0, ""],
])("assay %s works", async (words, code, shown) => {
  const ended = await runCli(words.split(" "));
  expect(ended).toMatchObject({ code, stderr: "" });
  expect(ended.stdout).toContain(shown);
});

test("a lab without an auto suite says so, and lists its suites", async () => {
  const { code, stderr } = await runCli("exam --lab ring --suite auto --program true".split(" "));
  expect(stderr).toContain("ring has no auto suite; expected one of examples, catalogue");
  expect(code).toBe(2);
});

test("an exam of a newly registered lab runs its first suite, and diagnoses a wrong program", async () => {
  const folder = temporaryFolder();
  const wrong = await runCli("mutant ring value-kept --seed 1 --stations 3 --ticks 40".split(" "));
  write(folder, "hash", wrong.stdout);
  const program = `cat ${folder}/hash; :`;
  const { code, stdout } = await runCli([
    "exam",
    "--lab",
    "ring",
    "--program",
    program,
    "--scenario",
    "R1",
  ]);
  expect(stdout).toContain("ring/R1");
  expect(stdout).toContain("value-kept");
  expect(code).toBe(1);
});

test("the web UI shows a run of a newly registered lab", async () => {
  const { HANDLERS } = await import("../../src/web/engine/engine.ts");
  expect(structuredClone(await HANDLERS.lab({ lab: "ring" })).id).toBe("ring");
  const subject = { lab: "ring", scenario: "R1", parameters: {}, after: null };
  const timeline = await HANDLERS.timeline({ subject, bug: null });
  expect(timeline.tracks).toHaveLength(3);
  expect(timeline.first_event).not.toBeNull();
  const { sides } = await HANDLERS.dumps({ subject, bug: null });
  expect(sides?.fields).toBeDefined();
  expect(await HANDLERS.suites({ lab: "ring" })).toMatchObject([
    { id: "examples" },
    { id: "catalogue" },
  ]);
});
