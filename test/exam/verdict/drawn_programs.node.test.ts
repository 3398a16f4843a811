import * as fc from "fast-check";
import { expect, test } from "vitest";
import { integrationRows } from "../../support/deep.ts";
import { offeredBy, programs } from "./drawn_program.ts";
import { answersOf, byJob, comparedInPass } from "./drawn_suite.ts";

integrationRows(1, [400, 2000])(
  "the job passes every correct program, and no wrong one, among %i",
  async (numRuns) => {
    const property = fc.property(programs, async (program) => {
      const job = await byJob(answersOf(program));
      const offered = offeredBy(program);
      expect(comparedInPass(job)).toEqual(offered);
      // A panic that quotes all arguments takes more requests: it differs in each case, so each case
      // must be rerun with an unknown flag.
      if (offered?.includes("hash") && program.unknown !== "a panic with all arguments")
        expect(job.requests).toBe(2);
    });
    await fc.assert(property, { seed: 1, numRuns });
  },
);

test("a correct program passes if and only if it supports the required outputs", async () => {
  const correct = programs.filter((program) => offeredBy(program) !== null);
  const property = fc.property(
    correct,
    fc.subarray(["hash", "dump", "digests"]),
    async (program, required) => {
      const offered = offeredBy(program);
      const isMet = required.every((name) => offered.includes(name));
      expect(comparedInPass(await byJob(answersOf(program), required))).toEqual(
        isMet ? offered : null,
      );
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 100 });
});
