import { expect } from "vitest";

/** The flags that identify a run, both in a program's command and in Assay's. */
const RUN_FLAGS = /--(seed|nodes|rounds|proposals|partition|outage|ops|keys|cut[\w-]*) \S+/g;

/**
 * Checks that a finding, its commands and its trace refer to the same run and step, in the log of
 * an exam or of `explain`. If the log has an `also` line, which introduces a second run, only the
 * part after it is checked.
 */
export function expectOneRunAndStep(log: string): void {
  const own = log.replace(/^TROUBLE {2}.*?(\n\n|$(?![\s\S]))/ms, "").split(/^also {2,}/m);
  const textsOf = (labels: string) =>
    Array.from(own.at(-1).matchAll(new RegExp(`^ {0,2}(?:${labels}) {2,}(.*)`, "gm")), (m) => m[1]);
  const commands = textsOf("shown by|rerun|fails|trace");
  const runs = new Set(commands.map((command) => command.match(RUN_FLAGS).sort().join(" ")));
  expect(runs.size, log).toBeLessThanOrEqual(1);

  const step = /^(?:In|After) (?:tick|operation) (\d+)/.exec(textsOf("wrong")[0])?.[1];
  const stepsAfter = commands.flatMap((command) => /--dump-after (\d+)/.exec(command)?.[1] ?? []);
  for (const after of stepsAfter) expect(after, log).toBe(step);
  for (const trace of textsOf("trace")) {
    expect(commands.length, log).toBeGreaterThan(1);
    const [, from, until] = /--from (\d+) --until (\d+)/.exec(trace).map(Number);
    expect(from, log).toBeLessThanOrEqual(Number(step));
    expect(until, log).toBe(Number(step) + 1);
  }
}
