import { expect, test } from "vitest";
import { unstable_readConfig } from "wrangler";
import { MAX_KIB, MAX_TOTAL_KIB, workerSize } from "../../../scripts/ci/worker_size.ts";
import { durableObjectsIn } from "../../../src/api/http/bindings.ts";
import { LIMITS, RATE_PERIOD_SECONDS } from "../../../src/base/limits.ts";
import { manualSources } from "../../../src/build/manual_sources.ts";

/** Checks that wrangler.toml agrees with the code and the documents. */

const ENVIRONMENTS = ["", "paid", "local"] as const;

interface Config {
  readonly name: string;
  readonly build: { readonly watch_dir: readonly string[] };
  readonly cache?: { readonly enabled: boolean };
  readonly observability: object;
  readonly vars: Readonly<Record<string, unknown>>;
  readonly ratelimits: readonly {
    readonly namespace_id: string;
    readonly simple: { readonly period: number };
  }[];
}

function read(env: string): Config {
  return unstable_readConfig({ config: "wrangler.toml", env }) as Config;
}

test("npm run dev watches every source of the manual, but not the built pages", () => {
  const watched = read("local").build.watch_dir;
  const isWatched = (file: string) => watched.some((path) => `${file}/`.startsWith(`${path}/`));
  expect(manualSources().filter((file) => !isWatched(file))).toEqual([]);
  expect(isWatched("build/web/index.html")).toBe(false);
});

test.each(ENVIRONMENTS)(
  "a client is told to wait as long as the rate limit's period: env %j",
  (env) => {
    const periods = read(env).ratelimits.map(({ simple }) => simple.period);
    expect(periods).toEqual([RATE_PERIOD_SECONDS]);
  },
);

test.each(ENVIRONMENTS)("the cache, which would bill static files, is off: env %j", (env) => {
  expect(read(env).cache).toMatchObject({ enabled: false });
});

test.each(ENVIRONMENTS)("the diagnosis has its full budget: env %j", (env) => {
  expect(read(env).vars["DIAGNOSIS_WORK"]).toBe(LIMITS.diagnosis_work);
});

test.each(ENVIRONMENTS)("logs omit the query string: env %j", (env) => {
  expect(read(env).observability).toMatchObject({
    redact_query_string: true,
    logs: { invocation_logs: false },
  });
});

test("new code reaches the Durable Object after a short, bounded delay", () => {
  expect(read("").durable_objects.code_update_strategy).toEqual({ mode: "deferred", max_delay: 5 });
});

test("only the free plan uses the Durable Object, but all keep its migration, so that either plan can replace the other", () => {
  const configs = ENVIRONMENTS.map(read);
  expect(configs.map(({ vars }) => vars["USE_DURABLE_OBJECT"])).toEqual([true, false, false]);
  for (const { migrations } of configs)
    expect(migrations).toEqual([{ tag: "v1", new_sqlite_classes: ["Oracle"] }]);
});

test.each([
  [{ USE_DURABLE_OBJECT: true }, true],
  [{}, true],
  [{ USE_DURABLE_OBJECT: false }, false],
  [{ USE_DURABLE_OBJECT: "false" }, false],
  [{ USE_DURABLE_OBJECT: true, ORACLE: undefined }, false],
])("the settings %j use the Durable Object: %s", (settings, isUsed) => {
  expect(durableObjectsIn({ ORACLE: {}, ...settings }) !== undefined).toBe(isUsed);
});

test("all environments have the same name, but their own rate limits", () => {
  const configs = ENVIRONMENTS.map(read);
  expect(new Set(configs.map(({ name }) => name))).toEqual(new Set(["assay"]));
  const namespaces = configs.flatMap(({ ratelimits }) =>
    ratelimits.map((limit) => limit.namespace_id),
  );
  expect(new Set(namespaces).size).toBe(ENVIRONMENTS.length);
});

test("the Worker's main file, its largest other file and all files together are small", () => {
  const { main, largest, all } = workerSize("build/worker");
  expect(main).toBeLessThan(MAX_KIB);
  expect(largest).toBeLessThan(MAX_KIB);
  expect(all).toBeLessThan(MAX_TOTAL_KIB);
});
