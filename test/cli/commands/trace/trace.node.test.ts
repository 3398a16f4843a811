import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { findLab } from "../../../../src/labs/index.ts";
import { episodesSchema } from "../../../../src/report/runs/episodes_response.ts";
import { traceLineSchema } from "../../../../src/report/runs/trace_schema.ts";
import { runCli, temporaryFolder } from "../../support.ts";

const trace = (...more: string[]) => runCli(["trace", "--lab", "zab", "--scenario", "A", ...more]);

describe("assay trace", () => {
  test("prints a table of all or some ticks", async () => {
    const whole = await trace();
    expect(whole.code).toBe(0);
    expect(whole.stdout.trimEnd().split("\n")).toHaveLength(1 + 3 * 1000);
    const { stdout } = await trace("--from", "100", "--until", "200", "--step", "20");
    expect(stdout.trimEnd().split("\n")).toHaveLength(1 + 3 * 5);
  });

  test("prints only the ticks with changes, and their events", async () => {
    const { stdout } = await trace("--changes", "--events", "--from", "160", "--until", "200");
    expect(stdout.match(/^ *\d+ /gm)).toHaveLength(4 * 3);
    expect(stdout).toContain(" 166     2  *  Leading ");
    expect(stdout).toContain("    node 2 proposes zab-0\n");
  });

  test("prints NDJSON that fits its schema", async () => {
    const flags = ["--seed", "1", "--ops", "60", "--keys", "5", "--workload", "partition"];
    const { stdout, code } = await runCli(["trace", "--lab", "kv", ...flags, "--format", "ndjson"]);
    expect(code).toBe(0);
    const lines = stdout.trimEnd().split("\n");
    expect(lines).toHaveLength(60);
    const schema = traceLineSchema(findLab("kv"));
    for (const line of lines) schema.parse(JSON.parse(line));
  });

  test("prints values that no dump contains with --fields all", async () => {
    const { stdout } = await trace("--fields", "all", "--from", "166", "--until", "167");
    expect(stdout.split("\n")[0]).toContain("  leader_acks  established  ");
    expect((await trace("--fields", "some")).stderr).toContain("expected scope or all");
  });

  test("writes a diagram to a file in addition to the table", async () => {
    const file = join(temporaryFolder(), "trace.svg");
    const outputs = ["--format", "text", "--format", "svg", "--output", file];
    const { stdout, code } = await trace(
      "--from",
      "160",
      "--until",
      "180",
      "--mark",
      "170",
      ...outputs,
    );
    expect(code).toBe(0);
    expect(stdout).toMatch(/^tick /);
    const svg = readFileSync(file, "utf8");
    expect(svg).toMatch(/^<svg /);
    expect(svg).toContain("ticks 160 to 179");
    const { stdout: around } = await trace("--format", "svg", "--mark", "500");
    expect(around).toContain("ticks 475 to 514");
  });

  test.each([
    [["--from", "9", "--until", "8"], "--from is 9; expected at most --until, which is 8"],
    [["--until", "1001"], '--until is "1001"; expected a decimal integer 0 .. 1000'],
    [
      ["--format", "svg", "--mark", "1000"],
      '--mark is "1000"; expected a decimal integer 0 .. 999',
    ],
    [["--step", "0"], "--step is"],
    [["--format", "json"], "expected one of text, ndjson, svg"],
    [["--format", "svg", "--until", "600", "--from", "0"], "more than 300 ticks"],
    [["--after", "5"], "--after"],
  ])("refuses %j", async (more, words) => {
    const { code, stderr, stdout } = await trace(...more);
    expect(code).toBe(2);
    expect(stdout).toBe("");
    expect(stderr).toContain(words);
  });
});

describe("assay episodes", () => {
  const episodes = (...more: string[]) => runCli(["episodes", "--lab", "zab", ...more]);

  test("prints a run in sentences, or as JSON that fits its schema", async () => {
    const { stdout, code } = await episodes("--scenario", "A");
    expect(code).toBe(0);
    expect(stdout).toMatch(
      /^ticks 0 to \d+: Epoch 1: node 2 is elected\n {4}Nodes 0, 1 and 2 look for a leader, /,
    );
    const json = await episodes("--scenario", "A", "--format", "json");
    expect(episodesSchema.parse(JSON.parse(json.stdout)).episodes_total).toBe(2);
  });

  test.each([
    [["--scenario", "A", "--format", "svg"], '--format is "svg"; expected one of text, json'],
    [["--scenario", "A", "--from", "3"], "--from"],
  ])("refuses %j", async (words, why) => {
    const { stderr, code } = await episodes(...words);
    expect(code).toBe(2);
    expect(stderr).toContain(why);
  });
});
