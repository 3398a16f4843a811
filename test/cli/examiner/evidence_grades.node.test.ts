import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { buildBroken } from "../../../scripts/exam/broken_ports.ts";
import { PORTS } from "../../../scripts/exam/ports.ts";
import { asKind } from "../../../scripts/exam/program_kinds.ts";
import { deployedSettings } from "../../../scripts/support/deployment.ts";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { testRows } from "../../support/deep.ts";
import { published, script, temporaryFolder } from "../support.ts";
import { linesAt, routesOf } from "./routes.ts";

/**
 * Tests that a log claims only what its evidence supports: a cause if one fits, a rule for a wrong
 * event, and only suspects for a wrong state.
 */

const NODE = "internal/zab/node.go";

/** Only the last is a known bug. */
const EDITS = {
  "a late Vote restarts the timer": {
    file: NODE,
    from: "m Vote, t uint64) {\n\tif n.role != Looking {\n",
    to: "m Vote, t uint64) {\n\tif n.role != Looking {\n\t\tn.resetTimer(t + 40)\n",
  },
  "most messages arrive too early": {
    file: "internal/kernel/message_queue.go",
    from: "SplitMix64(key)%maxDelay",
    to: "SplitMix64(key)%11/9",
  },
  "a leader commits too much, even alone": {
    file: NODE,
    from: "\tn.acceptedEpoch = n.lead.newEpoch\n",
    to: "\tn.acceptedEpoch = n.lead.newEpoch\n\tn.lastCommitted += 7\n",
  },
  "settled nodes don't answer": {
    file: NODE,
    from: "\t\tn.send(from, Vote{n.leader})\n",
    to: "",
  },
};

const built = new Map<string, Promise<string>>();
function programIn(name: keyof typeof EDITS): Promise<string> {
  const go = PORTS.find((port) => port.name === "go");
  if (!built.has(name)) built.set(name, buildBroken(go, zab, temporaryFolder(), EDITS[name]));
  return built.get(name);
}

let oracle: MiniflareOracle;
beforeAll(async () => {
  oracle = await startOracle(deployedSettings());
});
afterAll(() => oracle.stop());

const ROUTES = routesOf("zab", () => oracle.url);

async function logOf(route: string, name: keyof typeof EDITS, kind = "hash"): Promise<string> {
  const { code, stdout } = await ROUTES[route](asKind(zab, await programIn(name), kind), "auto");
  expect(code, stdout).toBe(1);
  return stdout;
}

const labelsOf = (log: string) => log.match(/^(shows in|shown by|[a-zA-Z]+)(?= {2})/gm);

describe.each(Object.keys(ROUTES))("by %s", (route) => {
  const options = { tags: route === "job" ? [] : ["deep"] };

  test(
    "a known cause follows the failure count and the progress, with one scenario and no quoted rule",
    options,
    async () => {
      const log = await logOf(route, "settled nodes don't answer");
      expect(log).toMatch(/^\d+ of 301 cases failed: (\w+, ){5}\w+ and \d+ more\nprogress {2}/);
      expect(log).toMatch(/\n\d+ passed, \d+ failed, 0 in trouble\n$/);
      expect(labelsOf(log)).toEqual(["progress", "cause", "effect", "fix", "FAILED", "MISMATCH"]);
    },
  );

  test(
    "a state changed by a timer lists the deadline as a suspect, and links to the rule",
    options,
    async () => {
      const log = await logOf(route, "a late Vote restarts the timer");
      expect(linesAt("rule", log)).toEqual([]);
      const [place, link] = linesAt("shows in", log);
      expect(place).toContain("on_tick");
      expect(linesAt("or", log)[0]).toMatch(
        /election_deadline, .* \(the node has since received .*Vote/,
      );
      const [next, contract] = linesAt("next", log);
      expect(next).toBe(
        "Add --events to your program (about 60 lines of code) to see the first wrong event and its rule:",
      );
      if (route !== "job") return expect(contract).toBe("conformance/README.md#events");
      for (const address of [link, contract]) {
        const page = await (await fetch(address)).text();
        expect(page).toContain(`id="${new URL(address).hash.slice(1)}"`);
      }
    },
  );

  test("no rule is quoted if the wrong node does nothing in that tick of a correct run", {
    tags: "deep",
  }, async () => {
    // Pass scenario B, because a published failure moves a first-election finding to the details.
    const { flags, listed } = published("B");
    const buggy = asKind(zab, await programIn("most messages arrive too early"), "hash");
    const body = `[ "$*" = "${flags}" ] || exec ${buggy} "$@"; printf ${listed.sha256}`;
    const program = script(temporaryFolder(), "p.sh", body);
    const { code, stdout: log } = await ROUTES[route](program, "auto");
    expect(code, log).toBe(1);
    expect([linesAt("rule", log), linesAt("shows in", log)]).toEqual([[], []]);
    expect(linesAt("suspect", log)[0]).toContain("the sender or delay of a message");
  });
});

// With the second bug, the shortest failing runs have no events.
testRows(0, ["a late Vote restarts the timer", "a leader commits too much, even alone"])(
  "with events, an exam and the job quote the same rule if %s",
  async (name) => {
    const answers = [];
    for (const route of Object.keys(ROUTES)) {
      const log = await logOf(route, name, "everything");
      // Remove the rule's URL, which only the job's log has.
      const quoted = log.replace(/^ +http:.*\/specification\/.*\n/m, "");
      answers.push(["wrong", "rule", "shows in"].map((label) => linesAt(label, quoted)));
    }
    const [byExam, byJob] = answers;
    expect(byJob).toEqual(byExam);
    expect(byJob.map((lines) => lines.length > 0)).toEqual([true, true, false]);
  },
);

test("a program that prints nothing for --events is advised to add it", {
  tags: "deep",
}, async () => {
  const program = asKind(zab, await programIn("a leader commits too much, even alone"), "dump");
  const silent = script(
    temporaryFolder(),
    "p.sh",
    `case "$*" in *--events) exit ;; esac; exec ${program} "$@"`,
  );
  for (const route of Object.values(ROUTES))
    expect(linesAt("next", (await route(silent, "basic")).stdout)[0]).toMatch(/^Add --events/);
});
