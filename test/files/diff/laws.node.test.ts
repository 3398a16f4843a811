import { expect, test } from "vitest";
import { checkLaws } from "../../../scripts/diff_laws/check.ts";
import { LAW_FORMATS } from "../../../scripts/diff_laws/formats.ts";
import { COMPARE_OPTIONS } from "../../../src/files/diff/compare_options.ts";
import { verdictOn } from "../../support/binary.ts";
import { testRows } from "../../support/deep.ts";

// This checks a small sample. `node scripts/diff_laws/main.ts` checks 100,000 pairs.
testRows(3, Object.keys(LAW_FORMATS))(
  "--only and --ignore obey their laws on random %s files",
  async (format) => {
    const seed = Object.keys(LAW_FORMATS).indexOf(format);
    const results = [];
    for (let pair = 0; pair < 12; pair++) results.push(await checkLaws(format, seed, pair));
    expect(results.flatMap(({ violations }) => violations)).toEqual([]);
    expect(results.map(({ outcome }) => outcome)).toEqual(
      expect.arrayContaining(["match", "mismatch"]),
    );
  },
);

/**
 * For each selection option, a value that hides a small change in the field x, or false if the
 * format doesn't support the option. Add an entry for each new option.
 */
const EXCUSES = {
  ignore: ({ path }) => path({ column: "x" }),
  only: ({ path, lacksOnly }) => !lacksOnly && path({ column: "hp" }),
  tolerance: ({ lacksFloats }) => !lacksFloats && "abs=0.5",
};

test.each(Object.entries(LAW_FORMATS))(
  "every selection option takes effect in %s",
  async (_, format) => {
    const files = [2.5, 2.75].map((x) =>
      format.write(
        [1, 2].map((id) => ({ id, level: 1, hp: 1, x })),
        false,
      ),
    );
    const options = { ...format.options, ending: format.fileName };
    expect(await verdictOn(...files, options)).toBe("mismatch");
    for (const { name } of COMPARE_OPTIONS.filter(({ selects }) => selects)) {
      const value = EXCUSES[name](format);
      if (value)
        expect(await verdictOn(...files, { ...options, [name]: [value] }), name).toBe("match");
    }
  },
);
