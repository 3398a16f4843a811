import * as fc from "fast-check";
import { expect, test } from "vitest";
import { runCli, temporaryFolder, write } from "../support.ts";
import { doubler, doublingLab, LEAK, UBSAN } from "./doubler.ts";

/** Compares exams of drawn adapters with and without {stream}. */

const CASES = 6;

/** The adapter runs `code` in a case. A list entry with `field` excuses that case's failure alone. */
const BEHAVIOURS = {
  right: { code: ":", field: null },
  wrong: { code: "n=99", field: "" },
  leak: { code: LEAK, field: "(sanitizer)" },
  report: { code: UBSAN, field: "(sanitizer)" },
  death: { code: "kill -SEGV $$", field: "(SIGSEGV)" },
  "wrong after others": { code: "[ $seen = 1 ] || n=99", field: null },
  "right after others": { code: "[ $seen != 1 ] || n=99", field: "" },
  "death after others": { code: "[ $seen = 1 ] || kill -ABRT $$", field: null },
};

const drawnCase = fc.record({
  name: fc.oneof(fc.constant("right"), fc.constantFrom(...Object.keys(BEHAVIOURS))),
  isListed: fc.constantFrom(true, true, false),
});

async function outcomesOf(program: string, list: string, jobs: number) {
  const args = ["--lab", doublingLab(CASES), `--jobs=${jobs}`, "--known-failing", list];
  const { code, stdout } = await runCli(["exam", ...args, "--program", program, "--format=json"]);
  return { code, outcomes: JSON.parse(stdout).cases.map(({ outcome }) => outcome) };
}

const law = fc.asyncProperty(
  fc.array(drawnCase, { minLength: CASES, maxLength: CASES }),
  fc.constantFrom(1, 2),
  async (cases, jobs) => {
    const branches = cases.map(({ name }, i) => `${i + 1}) ${BEHAVIOURS[name].code} ;;`);
    const entries = cases.flatMap(({ name, isListed }, i) => {
      const { field } = BEHAVIOURS[name];
      return isListed && field !== null ? `ok/n${i + 1} ${field}\n` : [];
    });
    const list = write(temporaryFolder(), "known.txt", entries.join(""));
    const { program } = doubler({ each: `case $n in ${branches.join(" ")} esac` });
    const alone = await outcomesOf(program.replace(" {stream}", ""), list, jobs);
    const streamed = await outcomesOf(program, list, jobs);

    for (const [i, outcome] of alone.outcomes.entries())
      if (outcome === "trouble") expect(streamed.outcomes[i]).toBe("trouble");
    if (alone.code === 2) expect(streamed.code).toBe(2);
    expect(streamed.outcomes).not.toContain("unexpectedly-passed");
    if (!cases.some(({ name }) => name.endsWith("after others"))) expect(streamed).toEqual(alone);
  },
);

test("a stream hides no leak or crash, whatever the list says", async () => {
  await fc.assert(law, { numRuns: 12 });
});

test("the same holds for many more adapters", { tags: "deep" }, async () => {
  await fc.assert(law, { seed: 2, numRuns: 150 });
});
