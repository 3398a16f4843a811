import { expect, test, vi } from "vitest";
import { GENERATED } from "../../../src/labs/mutations/generated/index.js";
import { Mutations } from "../../../src/labs/mutations/index.ts";

const { zab } = GENERATED;

test("a load that never ends doesn't hold up the next caller", async () => {
  const stuckOnce = (load) => vi.fn(load).mockReturnValueOnce(new Promise(() => {}));
  const generated = { ...zab, texts: stuckOnce(zab.texts), classes: stuckOnce(zab.classes) };
  const mutations = new Mutations(generated, await zab.simulation());
  void [mutations.describe(), mutations.classes()];
  expect(await mutations.describe()).toHaveLength(mutations.count);
  expect(await mutations.classes()).toBe(await mutations.classes());
});

test("an interrupted selection leaves no mutation enabled", async () => {
  const { $ } = await zab.simulation();
  $.select([1]);
  const slotOf = vi.spyOn($, "slotOf").mockImplementationOnce(() => {
    throw new Error("killed");
  });
  expect(() => $.select([])).toThrow("killed");
  slotOf.mockRestore();
  $.select([]);
  expect($.s).not.toContain(1);
});
