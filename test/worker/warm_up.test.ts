import { createExecutionContext, env } from "cloudflare:test";
import { expect, test } from "vitest";
import { createApp } from "../../src/api/app.ts";
import { warmUp } from "../../src/api/warm_up.ts";
import type { Registry } from "../../src/labs/lab_entry.ts";
import { REGISTRY } from "../../src/labs/registry.ts";

test("warming up loads every lab, even if one of them fails", async () => {
  const loaded: string[] = [];
  const [broken, ...others] = REGISTRY;
  const noted = others.map((entry) => ({
    ...entry,
    load: async () => {
      loaded.push(entry.id);
      return entry.load();
    },
  }));
  const fail = () => Promise.reject(new Error("it cannot be loaded"));
  const registry: Registry = [{ ...broken, load: fail }, ...noted];
  const app = createApp(registry);
  await warmUp(app, registry);
  expect(new Set(loaded)).toEqual(new Set(others.map(({ id }) => id)));
  for (const { id } of others) {
    const path = `/v1/labs/${id}/expected?scenario=A`;
    expect((await app.request(path, {}, env, createExecutionContext())).status).toBe(200);
  }
});
