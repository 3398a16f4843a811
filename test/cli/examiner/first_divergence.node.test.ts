import { createHash } from "node:crypto";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { describe, expect, onTestFinished, test } from "vitest";
import { stateOracleOf } from "../../../src/cli/oracles/oracles.ts";
import { LocalChecker } from "../../../src/engine/local_checker.ts";
import type { Exam } from "../../../src/exam/exam.ts";
import { afterStep, scenarioOfFlags } from "../../../src/labs/define.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { published } from "../../support/scenarios.ts";
import { mutantProgram, runCli, script, temporaryFolder, write } from "../support.ts";

const D = published(zab, "D");
const sha256 = (bytes: Uint8Array): string => createHash("sha256").update(bytes).digest("hex");

/** The states of scenario D after each of its 200 ticks, with a wrong role from tick `wrong` on. */
function states(wrong: number): Uint8Array[] {
  const run = D.start();
  return Array.from({ length: run.steps }, (_, tick) => {
    run.step();
    const dump = Uint8Array.from(run.dump());
    // Byte 0x10 is the node's role.
    if (tick >= wrong) dump[0x10] = 7;
    return dump;
  });
}

interface Powers {
  readonly digests?: boolean;
  readonly dumps?: boolean;
  /** Shell code that runs before everything else. */
  readonly before?: string;
}

/** A program that prints these states. It rejects any output that `Powers` turns off. */
function programOf(
  all: readonly Uint8Array[],
  { digests = true, dumps = true, before = "" }: Powers = {},
) {
  const folder = temporaryFolder();
  all.forEach((dump, tick) => {
    if (dumps) write(folder, `after-${tick}`, dump);
  });
  const lines = all.map((dump, tick) => `${tick} ${sha256(dump)}\n`).join("");
  write(folder, "digests", lines);
  write(folder, "hash", sha256(all.at(-1) as Uint8Array));
  const ofDigests = digests ? `cat ${folder}/digests` : "exit 2";
  return script(
    folder,
    "program.sh",
    [
      before,
      'for last in "$@"; do :; done',
      'case "$*" in',
      `  *--digests) ${ofDigests};;`,
      `  *--dump-after*) cat ${folder}/after-$last || exit 2;;`,
      `  *) cat ${folder}/hash;;`,
      "esac",
    ].join("\n"),
  );
}

const bisect = (program: string, ...more: string[]) =>
  runCli(["bisect", "--lab", "zab", "--scenario", "D", "--program", program, ...more]);

test.each([
  ["--digests", { digests: true }, 7],
  ["--dump-after", { digests: false }, 12],
] as const)(
  "finds the first wrong tick by %s, and says what a correct run does in it",
  async (_, powers, maxRuns) => {
    for (const [wrong, done] of [
      [0, "no message arrives and no timer expires; only per-tick logic runs"],
      [33, "node 0 proposes zab-0"],
    ] as const) {
      const { code, stdout } = await bisect(programOf(states(wrong), powers));
      expect(code).toBe(1);
      const runs = new RegExp(
        `^the first state that is wrong is the one after tick ${wrong} \\((\\d+) runs`,
      );
      expect(stdout).toMatch(runs);
      expect(Number(runs.exec(stdout)?.[1])).toBeLessThanOrEqual(maxRuns);
      expect(stdout).toContain("first divergence at 0x10 (byte 16), nodes[0].role");
      expect(stdout).toContain(`--dump-after ${wrong} > dump.bin`);
      expect(stdout).toContain(`In tick ${wrong}, a correct run does this:\n  ${done}\n`);
      if (wrong > 0) expect(stdout).toContain("  nodes[0].history[0].payload: (none) -> zab-0\n");
    }
  },
  30_000,
);

test("says if the correct run does nothing in that tick", async () => {
  const { stdout } = await bisect(programOf(states(34)));
  expect(stdout).toContain("  no message arrives and no timer expires\n");
  expect(stdout).toContain("No field changes.");
});

test("exits with 0 for a correct program", async () => {
  const whole = await bisect(programOf(states(1000)));
  expect(whole.stdout).toBe(
    "MATCH  the states after all 200 ticks are correct (3 runs of the program)\n",
  );
  expect(whole.code).toBe(0);
  const last = await bisect(programOf(states(1000), { digests: false }));
  expect(last.stdout).toBe(
    "MATCH  the state after the last tick is correct; earlier ones weren't compared (no --digests) (4 runs of the program)\n",
  );
  expect(last.code).toBe(0);
});

test("reports a wrong final hash after correct states", async () => {
  const before = `[ $# -gt 8 ] || { printf ${"0".repeat(64)}; exit 0; }`;
  const { code, stdout } = await bisect(programOf(states(1000), { before }));
  expect(code).toBe(1);
  expect(stdout).toContain("the states after all 200 ticks are correct");
  expect(stdout).toContain("but the final output is wrong");
});

test("prints an exam of one case as JSON, for the state after the wrong tick", async () => {
  const { stdout } = await bisect(programOf(states(50)), "--format", "json");
  const exam = JSON.parse(stdout) as Exam;
  expect(exam.cases[0]).toMatchObject({ name: "zab/D", outcome: "failed", report: { after: 50 } });
});

test.each<[string, Powers, RegExp]>([
  [
    "is not deterministic",
    { before: 'date +%N%N | sha256sum | cut -c1-64 | tr -d "\n"; exit 0' },
    /nondeterministic: runs of the same command print different hashes/,
  ],
  [
    "has random states but the same end",
    {
      before:
        'case "$*" in *--digests) for i in $(seq 0 199); do printf "%s " $i; [ $i = 7 ] && date +%N | sha256sum | cut -c1-64 || printf "%064d\\n" 0; done; exit 0;; esac',
    },
    /the program is nondeterministic: runs of the same command first differ in tick 7/,
  ],
  ["crashes", { before: "exit 9" }, /exited with code 9/],
  [
    "prints something else for --digests",
    { before: 'case "$*" in *--digests) echo hi; exit 0;; esac' },
    /line 1 is "hi"; expected "<step> <64 hex digits>"/,
  ],
  [
    "prints nothing for --digests",
    { before: 'case "$*" in *--digests) exit 0;; esac' },
    /no line for this run; expected a line for each of the ticks 0 .. 199/,
  ],
])("exits with 2 for a program that %s", async (_, powers, message) => {
  const { code, stdout } = await bisect(programOf(states(20), powers));
  expect(code).toBe(2);
  expect(stdout).toMatch(/^TROUBLE {2}zab\/D$/m);
  expect(stdout).toMatch(message);
});

test("exits with 2 if --digests prints too many lines", async () => {
  const all = states(1000);
  const { code, stdout } = await bisect(programOf([...all, all[0] as Uint8Array]));
  expect(code).toBe(2);
  expect(stdout).toContain("more than the 200 lines of the run");
});

test("exits with 2 if --digests numbers its lines from 1, and says so", async () => {
  const before = `case "$*" in *--digests) ${mutantProgram("zab none")} "$@" | awk '{print $1 + 1, $2}'; exit 0;; esac`;
  const { code, stdout } = await bisect(programOf(states(1000), { before }));
  expect(code).toBe(2);
  expect(stdout).toContain("--digests numbered its lines from 1; expected the ticks 0 .. 199");
});

test("refuses a run without ticks", async () => {
  const flags = ["--seed", "1", "--nodes", "1", "--rounds", "0", "--proposals", "0"];
  const { code, stderr } = await runCli(["bisect", "--lab", "zab", ...flags, "--program", "true"]);
  expect(code).toBe(2);
  expect(stderr).toContain("the run has no tick");
});

test("says if a program is one tick behind", async () => {
  const all = states(1000);
  const late = [D.start().dump(), ...all.slice(0, -1)];
  const { code, stdout } = await bisect(programOf(late));
  expect(code).toBe(1);
  expect(stdout).toMatch(
    /from there on, every line has the previous tick's hash: the program is one tick behind\n/,
  );
});

test("says if the states become correct again", async () => {
  const once = states(1000).map((dump, tick) => (tick === 20 ? dump.with(0x10, 7) : dump));
  const { code, stdout } = await bisect(programOf(once));
  expect(code).toBe(1);
  expect(stdout).toContain(
    "after tick 20 (7 runs of the program); the state after tick 21 is correct again\n",
  );
});

test("compares a short run tick by tick, and so finds a state that becomes correct again", async () => {
  const flags = "--seed 1 --nodes 1 --rounds 12 --proposals 1";
  const run = scenarioOfFlags(zab, flags).start();
  const all = Array.from({ length: run.steps }, (_, tick) => {
    run.step();
    return tick === 2 ? run.dump().with(0x10, 7) : Uint8Array.from(run.dump());
  });
  const program = programOf(all, { digests: false });
  const line = ["bisect", "--lab", "zab", ...flags.split(" "), "--program", program];
  const { code, stdout } = await runCli(line);
  expect(code).toBe(1);
  expect(stdout).toMatch(
    /^the first state that is wrong is the one after tick 2 \(6 runs of the program\)\n/,
  );
});

/** Shell code that filters a mutant's --digests output through sed. */
const withDigestsBy = (mutant: string, expression: string) =>
  `case "$*" in *--digests) ${mutantProgram(mutant)} "$@" | sed '${expression}'; exit 0;; esac`;

test("exits with 2 if --digests is wrong but --dump-after is correct", async () => {
  const before = withDigestsBy("zab none", "21s/....$/beef/");
  const { code, stdout } = await bisect(programOf(states(1000), { before }));
  expect(code).toBe(2);
  expect(stdout).toMatch(/^TROUBLE {2}zab\/D$/m);
  expect(stdout).toMatch(
    /bad-output: the program contradicts itself: --digests gives [0-9a-f]{60}beef after tick 20, but --dump-after 20 gives [0-9a-f]{64}, which is correct/,
  );
  expect(stdout).not.toMatch(/^MATCH|the first state that is wrong/m);
});

test("exits with 2 if --digests and --dump-after are wrong in different ways", async () => {
  const before = withDigestsBy("zab none", "21s/....$/beef/");
  const { code, stdout } = await bisect(programOf(states(5), { before }));
  expect(code).toBe(2);
  expect(stdout).toMatch(/--dump-after 20 gives [0-9a-f]{64}, which is a different wrong state/);
});

describe("if a digest covers several dumps", () => {
  const ofKv = (program: string) => {
    const flags = ["--seed", "1", "--ops", "30", "--keys", "4", "--workload", "default"];
    return runCli(["bisect", "--lab", "kv", ...flags, "--program", program]);
  };
  const kvProgram = (before: string) =>
    script(temporaryFolder(), "kv.sh", `${before}\nexec ${mutantProgram("kv none")} "$@"`);

  test("exits with 2 if a digest is wrong but all its dumps are correct", async () => {
    const { code, stdout } = await ofKv(kvProgram(withDigestsBy("kv none", "21s/....$/beef/")));
    expect(code).toBe(2);
    expect(stdout).toMatch(
      /contradicts itself: --digests gives [0-9a-f]{60}beef after operation 20, but all 5 dumps that it covers are correct/,
    );
  });

  test("reports the first wrong dump", async () => {
    // Replica 3 dumps another seed's state, and the digests are wrong from operation 7 on.
    const other = mutantProgram("kv none");
    const program = script(
      temporaryFolder(),
      "kv.sh",
      [
        withDigestsBy("kv none", "8,$s/....$/beef/"),
        `case "$*" in *"--replica 3 --dump-after"*) shift 2; exec ${other} --seed 99 "$@";; esac`,
        `exec ${mutantProgram("kv none")} "$@"`,
      ].join("\n"),
    );
    const { code, stdout } = await ofKv(program);
    expect(code).toBe(1);
    expect(stdout).toMatch(/^the first state that is wrong is the one after operation 7 /);
    expect(stdout).toContain("--replica 3 --dump-after 7 > dump.bin");
    expect(stdout).toMatch(/^MISMATCH {2}kv/m);
  });
});

/** Serves the routes that bisecting scenario D needs. Returns the URL and the requested paths. */
async function oracle(answers: (asked: string) => string | null = () => null) {
  const asked: string[] = [];
  const local = stateOracleOf(undefined);
  const server = createServer(async (request, response) => {
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk as Buffer);
    const body = Buffer.concat(chunks);
    const url = new URL(request.url ?? "", "http://x");
    const path = url.pathname.replace("/v1/labs/zab/", "");
    asked.push(path);
    const after = url.searchParams.get("after");
    const scenario = after === null ? D : afterStep(D, after);
    const answer = async (): Promise<unknown> => {
      if (path === "digests/verify") return local.onDigests(scenario, (push) => push(body), true);
      if (path === "bisect") return local.onDumps(scenario, JSON.parse(String(body)).digests);
      const isHash = request.headers["content-type"] === "application/json";
      const checker = new LocalChecker();
      return isHash
        ? checker.verify(scenario, JSON.parse(String(body)).sha256, { until: "diagnosis" })
        : checker.verify(scenario, body, { until: "diagnosis" });
    };
    response.end(answers(path) ?? JSON.stringify(await answer()));
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, asked };
}

test.each([
  ["the listing", { digests: true }, [137, 1000]],
  ["the states after a few ticks", { digests: false }, [137]],
] as const)("prints the same with an oracle over HTTP, which gets %s", async (_, powers, all) => {
  const { url, asked } = await oracle();
  for (const wrong of all) {
    const program = programOf(states(wrong), powers);
    const remote = await bisect(program, "--endpoint", url);
    const local = await bisect(program);
    expect(remote).toEqual(local);
  }
  expect(asked).toContain(powers.digests ? "digests/verify" : "bisect");
  expect(asked).toContain("verify");
});

test.each([
  ["with HTML", "<html>"],
  ["with unknown JSON", '{"status": "divergence"}'],
])("exits with 2 if the oracle answers %s", async (_, text) => {
  const { url } = await oracle(() => text);
  const { code, stdout } = await bisect(programOf(states(50)), "--endpoint", url);
  expect(code).toBe(2);
  expect(stdout).toContain(`oracle: ${url}`);
  expect(stdout).toContain("sent a response that this version can't parse");
});

test("names only the known bug that reproduces every line", async () => {
  const program = mutantProgram("zab no-vote-reply");
  const line = ["bisect", "--lab", "zab", "--scenario", "E", "--program", program];
  const { code, stdout } = await runCli(line);
  expect(code).toBe(1);
  expect(stdout).toMatch(
    /^the first state that is wrong is the one after tick 4 \(7 runs of the program\)\n/,
  );
  expect(stdout).toContain(
    "\n  cause     found: Settled nodes do not answer LookForLeader (no-vote-reply)" +
      "\n  fix       Reply with Vote{leader}.\n\n",
  );
  expect(stdout).toContain("\n  nodes[2].role: Looking (0) -> Leading (2)\n");
});

test.each([true, false])(
  "asks for --dump-after if no run can be shortened; digests: %s",
  async (digests) => {
    const before = `case "$*" in "${D.flags}" | "${D.flags} --d"*) ;; *) exit 2 ;; esac`;
    const { code, stdout } = await bisect(programOf(states(20), { digests, dumps: false, before }));
    expect([code, stdout]).toEqual([
      1,
      expect.stringContaining("add --dump-after to your program"),
    ]);
    expect(stdout.includes("the first wrong tick is 20")).toBe(digests);
  },
);
