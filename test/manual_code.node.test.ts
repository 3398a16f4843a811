import { expect, test } from "vitest";
import { renderCodeBlock } from "../src/build/manual_code.ts";
import { escapeMarkup } from "../src/build/markup.ts";

const findCopiedParts = (markup: string) => markup.match(/(?<=<span data-copy>)[^<]*/g) ?? [];

test.each([
  "assay labs",
  "assay exam \\\n  --list",
  "assay labs |\n  head &&\n  echo done",
  "cat <<'EOF' > notes\n$ it's not a prompt\n\nEOF",
  "cat <<-END\n\ttext\n\tEND",
  "cat <<<word",
  "echo '<<EOF' $((1 << 2))",
  "echo 'two\nlines' \"it's\"",
  "echo \\\\",
  "assay labs # it's a comment |",
])("copies the whole command from a transcript, without prompt or output: %j", (command) => {
  const transcript = `$ ${command}\nit's <output> \\\n$ true`;
  const markup = renderCodeBlock(transcript, "console");
  expect(findCopiedParts(markup)).toEqual([escapeMarkup(command), "true"]);
  expect(markup.replace(/<[^>]*>/g, "")).toBe(`${escapeMarkup(transcript)}\n`);
});

test("copies all of a script, and nothing from a block of output", () => {
  expect(findCopiedParts(renderCodeBlock("cd lab\nmake", "sh"))).toEqual(["cd lab\nmake"]);
  expect(findCopiedParts(renderCodeBlock("MATCH", "text"))).toEqual([]);
});
