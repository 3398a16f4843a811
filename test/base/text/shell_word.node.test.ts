import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { fillPlaceholder } from "../../../src/base/text/shell_word.ts";

const WORDS = ["{p}", '"{p}"', "'{p}'", "-o{p}", '"-o {p}"', "'-o {p}'", `"'"{p}`, "\\'{p}{p}"];

test.each(["/tmp/a", "/my tmp/a", "/O'Brien/a", '/"$& $HOME `x` \\/*;'])(
  "the shell reads %s literally, inside and outside quotes",
  (path) => {
    const command = fillPlaceholder(`printf '%s\\n' ${WORDS.join(" ")}`, "{p}", path);
    const words = execFileSync("sh", ["-c", command], { encoding: "utf8" }).trimEnd().split("\n");
    const prefixes = ["", "", "", "-o", "-o ", "-o ", "'", `'${path}`];
    expect(words).toEqual(prefixes.map((prefix) => prefix + path));
  },
);

test.each([
  `"$(printf %s "{p}")"`,
  `"$(printf %s {p})"`,
  '"`printf %s "{p}"`"',
  `"$(printf '')"{p}`,
  `"$(printf '' ')')"'{p}'`,
  `"$( # It's a comment.\nprintf %s {p})"`,
  `"$(: a#'\n')"{p}`,
])("the shell reads a path with a space literally in %s", (word) => {
  const command = fillPlaceholder(`printf '[%s]' ${word}`, "{p}", "/my tmp/it's");
  expect(execFileSync("sh", ["-c", command], { encoding: "utf8" })).toBe("[/my tmp/it's]");
});

test("a path that needs no quotes gets none", () => {
  expect(fillPlaceholder(`x {p} "{p}" '{p}'`, "{p}", "/a")).toBe(`x /a "/a" '/a'`);
});
