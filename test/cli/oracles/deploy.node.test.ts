import { expect, test } from "vitest";
import { unstable_readConfig } from "wrangler";
import { MAX_KIB, MAX_TOTAL_KIB, workerSize } from "../../../scripts/ci/worker_size.ts";
import { LIMITS, RATE_PERIOD_SECONDS } from "../../../src/base/limits.ts";

/** Checks that wrangler.toml agrees with the code and the documents. */

const ENVIRONMENTS = ["", "paid", "local"] as const;

interface Config {
  readonly name: string;
  readonly cache?: { readonly enabled: boolean };
  readonly vars: Readonly<Record<string, unknown>>;
  readonly ratelimits: readonly {
    readonly namespace_id: string;
    readonly simple: { readonly period: number };
  }[];
}

function read(env: string): Config {
  return unstable_readConfig({ config: "wrangler.toml", env }) as Config;
}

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

test("only the free plan has less than the full diagnosis budget", () => {
  const [free, ...full] = ENVIRONMENTS.map((env) => read(env).vars["DIAGNOSIS_WORK"]);
  expect(full).toEqual([LIMITS.diagnosis_work, LIMITS.diagnosis_work]);
  expect(free).toBeLessThan(LIMITS.diagnosis_work / 100);
});

test("all environments have the same name, but their own rate limits", () => {
  const configs = ENVIRONMENTS.map(read);
  expect(new Set(configs.map(({ name }) => name))).toEqual(new Set(["assay"]));
  const namespaces = configs.flatMap(({ ratelimits }) => ratelimits.map((one) => one.namespace_id));
  expect(new Set(namespaces).size).toBe(ENVIRONMENTS.length);
});

test("the Worker's main file, its largest other file and all files together are small", () => {
  const { main, largest, all } = workerSize("build/worker");
  expect(main).toBeLessThan(MAX_KIB);
  expect(largest).toBeLessThan(MAX_KIB);
  expect(all).toBeLessThan(MAX_TOTAL_KIB);
});
