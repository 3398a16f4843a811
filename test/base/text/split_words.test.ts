import { expect, test } from "vitest";
import { shellWord } from "../../../src/base/text/shell_word.ts";
import { shellSyntaxIn, splitWords } from "../../../src/base/text/split_words.ts";

test.each([
  ["", [], null],
  [" --days  3\t--name Zoë", ["--days", "3", "--name", "Zoë"], null],
  [`'a b' "c d" e\\ f g'h'"i" ''`, ["a b", "c d", "e f", "ghi", ""], null],
  [`'$5' "#" "\\$\\"" 'it'\\''s'`, ["$5", "#", '$"', "it's"], null],
  ["--color #fff", ["--color", "#fff"], "#"],
  ['"$5"', ["$5"], "$"],
  ['"\\\\`id`"', ["\\`id`"], "`"],
  [">5 * ~ {a,b} a;b", [">5", "*", "~", "{a,b}", "a;b"], ">"],
  ["\\d C:\\saves \\", ["\\d", "C:\\saves", "\\"], "\\"],
  ["a\nb", ["a", "b"], "\n"],
])("%j has the words %j, and the shell syntax %j", (line, words, syntax) => {
  expect([splitWords(line), shellSyntaxIn(line)]).toEqual([words, syntax]);
  const quoted = words.map(shellWord).join(" ");
  expect([splitWords(quoted), shellSyntaxIn(quoted)]).toEqual([words, null]);
});

test("a comment begins only at the start of a word", () => {
  expect(splitWords("a#b '#c' # it's", { hasComments: true })).toEqual(["a#b", "#c"]);
});

test.each(["it's", '"a\\"'])("the unclosed quote in %s is rejected", (line) => {
  expect(() => splitWords(line)).toThrow("missing closing quote");
});
