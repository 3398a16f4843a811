import { cpSync, readFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { serveLabFolders } from "../../src/cli/lab_folder/open_folder.ts";
import type { MiniflareOracle } from "../../src/cli/oracles/local_oracle.ts";
import { examSchema } from "../../src/exam/exam.ts";
import { decideSuite, suiteOutcome, summarizeTally } from "../../src/exam/verdict/decide_suite.ts";
import { BRIEF } from "./efforts.ts";
import { writeLab } from "./lab_folder/input_lab.ts";
import { mutantProgram, ROOT, run, runCli, script, temporaryFolder, write } from "./support.ts";
import { faultyScript, type LabKind, ROWS } from "./verdict_table.ts";

const folder = temporaryFolder();
const RIGHT = {
  "built-in": mutantProgram("kv none"),
  recorded: script(
    folder,
    "steps.sh",
    `case $3 in --dump) echo "state $2" ;; --digests) printf '0 a\\n1 b\\n2 c\\n' ;; *) exit 2 ;; esac`,
  ),
  inputs: script(folder, "parse.sh", `grep -v bad "$1"`),
};
const SUITE = write(
  folder,
  "suite.txt",
  "--seed 2 --ops 9 --keys 3 --scenario default\n--seed 1 --ops 40 --keys 9 --scenario partition --cut 1,2,3 --cut-until 99\n",
);

function programOf(kind: LabKind, fault: string): string {
  const file = write(temporaryFolder(), "program.sh", faultyScript(fault, RIGHT[kind]));
  return `bash ${file}${kind === "inputs" ? " {input}" : ""}`;
}

const recordings = new Map<LabKind, string>();

/** Returns the value for --lab. Folders are copied, because `record` may change them. */
async function labOf(kind: LabKind): Promise<string> {
  if (kind === "built-in") return "kv";
  if (!recordings.has(kind)) recordings.set(kind, await recordLab(kind));
  const copy = join(temporaryFolder(), "suite");
  cpSync(recordings.get(kind), copy, { recursive: true });
  return copy;
}

/** Creates a lab, and records the correct program's dumps in it. */
async function recordLab(kind: LabKind, config = ""): Promise<string> {
  const lab =
    kind === "recorded"
      ? writeLab(config, {
          "cases.tsv": "--seed 2\teven\n--seed 1\todd\n",
          "random.txt": "--seed 1..2\n",
        })
      : writeLab(`input: ok/*.in\nrejected: no/*.in\n${config}`, {
          "ok/even.in": "2\n",
          "ok/odd.in": "1\n",
          "no/bad.in": "bad\n",
        });
  expect((await runCli(["record", "--lab", lab, "--program", programOf(kind, "")])).code).toBe(0);
  return lab;
}

/** The table's columns: each command that runs programs, with arguments that keep it fast. */
const COMMANDS = {
  "built-in": {
    exam: ["--suite", SUITE],
    "exam --cross": ["--suite", SUITE],
    random: ["--count", "6", "--seed", "3"],
    "random --cross": ["--count", "6", "--seed", "3"],
    contract: [],
    explain: [],
  },
  recorded: {
    exam: [],
    "exam --reference": [],
    "exam --cross": [],
    "random --reference": [],
    "random --cross": [],
    record: [],
  },
  inputs: { exam: [], "exam --reference": [], "exam --cross": [], record: [] },
};

async function runCommand(kind: LabKind, command: string, fault: string, ...more: string[]) {
  const [name, mode] = command.split(" ");
  const right = programOf(kind, "");
  const other =
    {
      "--cross": [mode, "--names", "right,other", "--program", right],
      "--reference": [mode, right],
    }[mode] ?? [];
  const args = [name, "--lab", await labOf(kind), ...other, "--program", programOf(kind, fault)];
  // The reference shares this timeout, so `random --reference` gets a longer one. The other
  // commands expect an error whichever program times out.
  const seconds = command === "random --reference" ? "10" : "1";
  const timeout = fault.includes("sleep") ? ["--timeout", seconds, "--jobs", "6"] : [];
  return runCli([...args, ...COMMANDS[kind][command], ...timeout, ...more], { effort: BRIEF });
}

let oracle: Promise<MiniflareOracle> | undefined;
afterAll(async () => (await oracle)?.stop());

/** Starts an oracle that serves each kind of custom lab under the kind's name. */
async function serveLabs(): Promise<MiniflareOracle> {
  const { startOracle } = await import("../../src/cli/oracles/local_oracle.ts");
  const folders = [];
  for (const kind of ["recorded", "inputs"] as const) {
    folders.push(join(folder, kind));
    renameSync(await labOf(kind), join(folder, kind));
  }
  return startOracle({ labs: await serveLabFolders(folders) });
}

/** Runs the curl job. It also exits with 1 for errors, so read the outcome from its report. */
async function runJob(kind: LabKind, fault: string) {
  oracle ??= serveLabs();
  const env = {
    ORACLE: (await oracle).url,
    ...(kind === "built-in" ? { LAB: "kv", SUITE: "catalogue" } : { LAB: kind }),
    PROGRAM: `${fault.includes("sleep") ? "timeout 0.2 " : ""}${programOf(kind, fault)}`,
  };
  const file = join(temporaryFolder(), "report.json");
  const ended = await run(
    "bash",
    [join(ROOT, "conformance/examples/post_dumps.sh"), `json=${file}`],
    { env },
  );
  expect(ended.stderr).toMatch(/^(post_dumps.sh: .*\n)+$/);
  return { ...ended, exam: examSchema.parse(JSON.parse(readFileSync(file, "utf8"))) };
}

/**
 * One row per outcome, which the quick tests run with every command. For other rows they run only
 * `exam`, the curl job and the row's exceptions.
 */
const ROWS_FOR_EVERY_COMMAND = [
  "does nothing wrong",
  "ends in a wrong state",
  "crashes in some cases",
];

describe.each(ROWS)("a program that $name", ({ name, labs, fault, outcome, except }) => {
  for (const kind of labs) {
    test(`the curl job, ${kind}: ${outcome}`, async () => {
      const { code, stdout, exam } = await runJob(kind, fault);
      expect([suiteOutcome(exam.totals), code], stdout).toEqual([
        outcome,
        outcome === "passed" ? 0 : 1,
      ]);
    });
    for (const command of Object.keys(COMMANDS[kind])) {
      const expected = except?.[command]?.[0] ?? outcome;
      const isException = kind === labs[0] && except?.[command] !== undefined;
      const isQuick = command === "exam" || isException || ROWS_FOR_EVERY_COMMAND.includes(name);
      // `explain` runs the whole `auto` suite, so it gets only one quick row.
      const tags =
        isQuick && (command !== "explain" || name === "crashes in some cases") ? [] : ["deep"];
      test(`${command}, ${kind}: ${expected}`, { tags }, async () => {
        const { code, stdout, stderr } = await runCommand(kind, command, fault);
        expect(["passed", "failed", "trouble"][code], stdout + stderr).toBe(expected);
      });
    }
  }
});

const faultOf = (name: string) => ROWS.find((row) => row.name === name).fault;
const reportOf = async (kind: LabKind, command: string, fault: string, ...more: string[]) =>
  JSON.parse((await runCommand(kind, command, fault, ...more, "--format", "json")).stdout);

test.each([
  ["does nothing wrong", "hash, dump and digests in 2 cases"],
  ["refuses all outputs but the hash", "hash in 2 cases; not compared: dump and digests"],
])("the passing log of a program that %s says what was compared", async (name, line) => {
  for (const command of ["exam", "exam --cross"]) {
    expect((await runCommand("built-in", command, faultOf(name))).stdout).toContain(
      `compared  ${line}\n`,
    );
  }
});

test.each(["does nothing wrong", "refuses all outputs but the hash"])(
  "--cross suggests the auto suite to a program that %s",
  async (name) => {
    const programs = [0, 1].flatMap(() => ["--program", programOf("built-in", faultOf(name))]);
    const { stdout } = await runCli(["exam", "--cross", "--lab", "kv", ...programs]);
    expect(stdout).toMatch(/^next .* --program .* --program .* --suite auto --cross$/m);
  },
);

test("programs with the same corrupt dumps don't pass by agreeing", async () => {
  const programs = [0, 1].flatMap(() => [
    "--program",
    programOf("built-in", faultOf("corrupts some dumps")),
  ]);
  expect(
    (await runCli(["exam", "--cross", "--lab", "kv", "--suite", SUITE, ...programs])).code,
  ).toBe(1);
});

test("an ignored flag is reported, along with a suite that doesn't need it", async () => {
  const { stdout } = await runCommand("built-in", "exam", faultOf("ignores a flag"));
  expect(stdout).toContain(
    "Your program ignores --cut: its hashes match the same scenarios without that flag.",
  );
  expect(stdout).toContain("--suite basic");
});

describe("uninitialised memory", () => {
  test.each(["built-in", "recorded", "inputs"])(
    "is reported only if MALLOC_PERTURB_ changes the output: %s",
    async (kind) => {
      const named = async (name: string) =>
        (await reportOf(kind, "exam", faultOf(name))).differing_runs.is_uninitialised;
      expect(await named("reads uninitialised memory")).toBe(true);
      expect(await named("gives another output in each run")).toBeUndefined();
    },
  );

  test.each(["built-in", "recorded", "inputs"])(
    "is reported by the curl job too: %s",
    { tags: "deep" },
    async (kind) => {
      const named = async (name: string) =>
        (await runJob(kind, faultOf(name))).exam.differing_runs.is_uninitialised;
      expect(await named("reads uninitialised memory")).toBe(true);
      expect(await named("gives another output in each run")).toBeUndefined();
    },
  );

  test("is tested without overriding the user's MALLOC_PERTURB_", async () => {
    const program = programOf("recorded", `[ "$MALLOC_PERTURB_" = 0 ] || exit 9`);
    const args = ["exam", "--lab", await labOf("recorded"), "--program", program];
    expect((await runCli(args, { env: { MALLOC_PERTURB_: "0" } })).code).toBe(0);
  });
});

describe("rejections", () => {
  test.each(["exam", "exam --cross", "record"])(
    "pass %s only if a valid input is accepted",
    async (command) => {
      const passed = async (fault: string) =>
        (await reportOf("inputs", command, fault, "--scenario", "no/*")).totals.passed;
      expect([await passed(""), await passed(faultOf("rejects every input"))]).toEqual([1, 0]);
    },
  );

  test("show the error output once if the lab has no valid input", async () => {
    const lab = writeLab("rejected: no/*.in", { "no/a.in": "a", "no/b.in": "b" });
    const { code, stdout } = await runCli([
      "exam",
      "--lab",
      lab,
      "--program",
      "echo no script >&2; exit 2",
    ]);
    expect([code, stdout.match(/no script/g).length]).toEqual([2, 1]);
  });

  test("may be panics if lab.yaml names their exit code", async () => {
    const program = programOf("inputs", faultOf("panics on an invalid input"));
    const lab = await recordLab("inputs", "rejection-codes: [1, 2]");
    expect((await runCli(["exam", "--lab", lab, "--program", program])).code).toBe(0);
  });

  test.each(["0", "127", "256", "one", "[]"])(
    "can't be configured with rejection-codes: %s",
    async (codes) => {
      const lab = writeLab(`rejected: a.in\nrejection-codes: ${codes}`, { "a.in": "" });
      const { code, stderr } = await runCli(["exam", "--lab", lab, "--program", "false"]);
      expect([code, stderr]).toEqual([
        2,
        expect.stringMatching(/lab.yaml.*3.*rejection-codes has/),
      ]);
    },
  );
});

test("a panic is never a known failure", async () => {
  const list = write(folder, "known.txt", "ok/odd\n");
  const { totals } = await reportOf(
    "inputs",
    "exam",
    faultOf("panics in some cases"),
    "--known-failing",
    list,
  );
  expect(totals).toMatchObject({ trouble: 1, known_failing: 0 });
});

test.each(Object.keys(COMMANDS.recorded))(
  "%s reports that all cases gave the same output",
  async (command) => {
    const { stdout } = await runCommand("recorded", command, "echo usage; exit");
    expect(stdout).toContain('both cases gave the same output, which begins "usage\\n"');
  },
);

test("a case without an output doesn't count as giving the same one", () => {
  const given = { required: "dump", dump: { kind: "given", sha256: "", text: "" } };
  const { tally } = decideSuite([given, given, { required: "dump" }]);
  expect(summarizeTally(tally).notes).toEqual([expect.stringMatching(/^2 of 3 cases /)]);
});
