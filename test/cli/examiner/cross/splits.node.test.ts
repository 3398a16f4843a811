import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { buildBroken } from "../../../../scripts/exam/broken_ports.ts";
import { PORTS } from "../../../../scripts/exam/ports.ts";
import { asKind } from "../../../../scripts/exam/program_kinds.ts";
import { examSchema } from "../../../../src/exam/exam.ts";
import { renderExamText } from "../../../../src/exam/text/exam_text.ts";
import { zab } from "../../../../src/labs/zab/index.ts";
import { testRows } from "../../../support/deep.ts";
import { BRIEF } from "../../efforts.ts";
import { run, runCli, script, temporaryFolder } from "../../support.ts";

/** Tests --cross with ports that needn't follow Assay's specification. */

const GO = PORTS.find(({ name }) => name === "go");
const ports: Record<number, string> = {};
beforeAll(async () => {
  for (const ticks of [150, 100, 60]) {
    const edit = {
      file: "internal/zab/node.go",
      from: "minElectionTimeout = 150",
      to: `minElectionTimeout = ${ticks}`,
    };
    ports[ticks] = await buildBroken(GO, zab, temporaryFolder(), edit);
  }
});

/** Returns a port for each election timeout. Only 150 follows Assay's specification. */
const withTimeouts = (kind, ...all: number[]) =>
  all.map((ticks) => asKind(zab, ports[ticks], kind));

async function cross(programs: string[], ...command: string[]) {
  const file = join(temporaryFolder(), "exam.json");
  const args = [
    ...(command.length > 0 ? command : ["exam", "--suite=auto", "--skip=S0*,B??,T*,K*,R*"]),
    ...[
      "--cross",
      "--lab=zab",
      `--names=${["rust", "go", "cpp"].slice(0, programs.length)}`,
      "--format=json",
      `--output=${file}`,
      "--format=text",
    ],
    ...programs.map((program, i) => `--program=N=${i} ${program}`),
  ];
  const { code, stdout } = await runCli(args, { effort: BRIEF });
  return { code, stdout, exam: examSchema.parse(JSON.parse(readFileSync(file, "utf8"))) };
}

const printedBy = async (command: string) => (await run("sh", ["-c", command])).stdout;

test("ports that share a nonstandard timeout pass, with a short log", async () => {
  const { code, stdout, exam } = await cross(withTimeouts("hash", 100, 100, 100));
  expect([
    code,
    exam.cases.some((testCase) => testCase.cross.baseline.agreeing.length === 0),
  ]).toEqual([0, true]);
  expect(stdout).toContain("rust, go and cpp match 6 of 6 published hashes.\n");
  expect(stdout.split("\n").length).toBeLessThan(14);
});

testRows(2, [
  ["hash", []],
  ["dump", []],
  ["hash", ["random", "--count=40"]],
])("the report finds the tick where one port diverges, using the %s %j", async (kind, command) => {
  const programs = withTimeouts(kind, 60, 100, 100);
  const { code, stdout, exam } = await cross(programs, ...command);
  const [{ difference, step, commands, equal_flags }] = exam.cross.splits;
  expect([code, difference.name, difference.report !== null]).toEqual([1, "rust", kind === "dump"]);
  expect(stdout).toContain(`After tick ${step}, rust differs from go`);
  // The random failure can't be cut short without --request, so the split is in another run.
  expect(/^also .*\nsplit /m.test(stdout)).toBe(command.length > 0);
  // The runbook describes final dumps, so a split only names the row.
  expect(/^runbook .*"(; --details| on the manual)/m.test(stdout)).toBe(kind === "dump");
  expect(exam.cross.lacks_events).toEqual(["go", "rust"]);
  expect([commands[0], equal_flags]).toEqual(
    [step + 1, step].map((n) => expect.stringContaining(`--rounds ${n} `)),
  );
  expect(await printedBy(commands[0])).not.toBe(await printedBy(commands[1]));
  expect(await printedBy(`${programs[0]} ${equal_flags}`)).toBe(
    await printedBy(`${programs[1]} ${equal_flags}`),
  );
});

test("the JSON attributes Assay's events only to a port whose earlier states match Assay's", {
  tags: "deep",
}, async () => {
  const sideOf = async (programs) => (await cross(programs)).exam.cross.splits[0].specified;
  const programs = withTimeouts("hash", 100, 100, 150);
  expect(await sideOf(programs)).toMatchObject({
    name: "cpp",
    events: expect.arrayContaining([expect.any(String)]),
  });
  // Make all three ports differ from Assay's run in one early tick.
  const detour = script(
    temporaryFolder(),
    "detour.sh",
    `case "$*" in *"--rounds 5 "*) printf %064d 0 ;; *) exec "$@" ;; esac`,
  );
  expect(await sideOf(programs.map((program) => `${detour} ${program}`))).toBeNull();
});

test("if its peers follow Assay's specification, a differing port is diagnosed as in a plain exam", {
  tags: "deep",
}, async () => {
  const leadOf = async (...programs: string[]) => {
    const { stdout, exam } = await cross(programs);
    expect(exam.cross.odd).toMatchObject([{ name: "rust", like: "go" }]);
    expect(stdout).toMatch(/^.*rust.*\nodd .*\n(wrong|cause) /);
    expect(stdout).not.toMatch(/^(logs|split|groups) /m);
    expect(renderExamText(exam, { isDetailed: true })).toMatch(
      /^odd .*^logs .*^split .*^groups /ms,
    );
    // Sort the log lines, because their order depends on the number of programs.
    const [{ line, lines }] = exam.cross.logs;
    return [exam.cross.odd[0].conclusion.first_fault.sentence, line, lines.toSorted()];
  };
  const [odd, correct] = withTimeouts("everything", 60, 150);
  expect(await leadOf(odd, correct, correct)).toEqual(await leadOf(odd, correct));
});

test("if neither port follows Assay, the report starts with their event logs and omits the runbook", async () => {
  const { stdout } = await cross(withTimeouts("everything", 60, 100));
  expect(stdout).toMatch(
    /^.*; go differs from rust\nlogs +The event logs of rust and go first differ /,
  );
  expect(new Set(stdout.match(/--seed \d+/g)).size).toBe(1);
  expect(stdout).not.toMatch(/runbook .*: |Assay's (run|specification)|^differ /m);
});

test("swapped fields are named, and so is an invariant that only one port breaks", async () => {
  const [current, accepted] = ["current", "accepted"].map(
    (epoch) => `\tb = le.AppendUint32(b, n.${epoch}Epoch)\n`,
  );
  const edit = { file: "internal/zab/dump.go", from: current + accepted, to: accepted + current };
  const swapped = await buildBroken(GO, zab, temporaryFolder(), edit);
  // Run one round fewer, so that neither port prints the expected hash.
  const longer = script(
    temporaryFolder(),
    "longer.sh",
    `exec $(echo "$*" | sed 's/--rounds 7 /--rounds 6 /')`,
  );
  const programs = [ports[150], swapped].map((port) => `${longer} ${asKind(zab, port, "dump")}`);
  const { stdout } = await cross(programs, "exam", "--suite=basic", "--scenario=B05");
  expect(stdout).toMatch(/^bytes +current_epoch and accepted_epoch are swapped/m);
  expect(stdout).toMatch(
    /^broken +In B05, the dump of go violates the current-within-accepted invariant,/m,
  );
});

test("the differing port isn't diagnosed if the majority departs from Assay's specification", async () => {
  const { exam } = await cross(withTimeouts("hash", 100, 100, 150));
  expect([exam.cross.odd, exam.cross.splits[0].difference.name]).toEqual([undefined, "cpp"]);
});

test("a nondeterministic port is reported without a first differing tick", async () => {
  const random = asKind(zab, script(temporaryFolder(), "random.sh", "printf %064d $$"), "hash");
  const { exam, stdout } = await cross([...withTimeouts("hash", 100, 100), random], "exam");
  expect(stdout.match(/^\w+(?= +cpp: the program is nondeterministic)/gm)).toEqual(["cause"]);
  expect([exam.cross.splits, exam.notes]).toEqual([
    undefined,
    [expect.stringMatching(/^cpp: the program is nondeterministic/)],
  ]);
});

/** Makes a port hash one byte too many in runs with five nodes. */
const withWrongHash = (program: string) =>
  script(
    temporaryFolder(),
    "wrong_hash.sh",
    `case "$*" in *--dump* | *--digests* | *--events*) ;; *"--nodes 5"*) { ${program} "$@" --dump; echo; } | sha256sum | head -c 64; exit ;; esac; exec ${program} "$@"`,
  );

test.each(["hash", "dump"])(
  "a wrong hash of an agreed dump is blamed on SHA-256, if the peer prints a %s",
  async (kind) => {
    const programs = [...withTimeouts(kind, 100), ...withTimeouts("dump", 100).map(withWrongHash)];
    const { code, stdout, exam } = await cross(programs, "exam", "--suite=basic");
    const failed = exam.cases.find(({ outcome }) => outcome === "failed");
    expect([code, failed.cross.own_failures]).toEqual([
      1,
      [{ name: "go", kind: "other-hash", same_dump_as: "rust" }],
    ]);
    expect(stdout.match(/^(wrong|check|split|next|FAILED) .*/gm)).toEqual([
      `wrong     In ${failed.name.slice("zab/".length)}, the dumps of rust and go agree, but go prints a hash that doesn't match them.`,
      expect.stringMatching(/^check .*SHA-256/),
      `FAILED  ${failed.name}`,
    ]);
    expect(stdout).not.toContain("deterministic");
  },
);

test("SHA-256 isn't blamed if all ports print the same hash, which doesn't match their dump", async () => {
  const [port] = withTimeouts("dump", 100);
  const body = `${port} "$@" && case "$*" in *--dump*) echo ;; esac`;
  const longer = script(temporaryFolder(), "longer_dump.sh", body);
  const { code, stdout } = await cross([longer, longer], "exam", "--scenario=A");
  expect([code, stdout.includes("SHA-256")]).toEqual([1, false]);
});
