import { expect, test } from "vitest";
import { didYouMean } from "../../../src/base/text/near_names.ts";

test.each([
  ["progam", "did you mean program?"],
  ["zba", "did you mean zab?"],
  ["k1", "did you mean K01?"],
  ["x", "nothing like it"],
])("the suggestion for %s is: %s", (text, said) => {
  expect(didYouMean(text, ["program", "zab", "K01"], "nothing like it")).toBe(said);
});
