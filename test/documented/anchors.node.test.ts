import { expect, test } from "vitest";
import { RULES } from "../../src/labs/mutations/generated/rules.js";

// Reports link to these anchors. Many are positional, so an inserted step moves the later ones.
test("the specification keeps the anchors of its rules and steps", async () => {
  const lines = RULES.map(({ id, steps }) =>
    [id, ...steps.map((step) => step.id.slice(id.length))].join(" "),
  );
  await expect(`${lines.join("\n")}\n`).toMatchFileSnapshot("anchors.txt");
});
