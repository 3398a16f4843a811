import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { standIn } from "../mock_oracle.ts";
import { HASH_OF_A, ROOT, run, spawnCli } from "../support.ts";

/** Tests what the command line and the curl job say if a local oracle fails. */

const CLIENTS = {
  "--endpoint": (url: string, env) =>
    spawnCli(`verify --lab zab --scenario A --sha256 ${HASH_OF_A} --endpoint ${url}`.split(" "), {
      env,
    }),
  "the curl job": (ORACLE: string, env) =>
    run("bash", [join(ROOT, "conformance/examples/post_dumps.sh")], {
      env: { ...env, ORACLE, LAB: "zab", PROGRAM: "true" },
    }),
};

describe.each(Object.entries(CLIENTS))("%s", (_, ask) => {
  test.each([
    ["", true],
    ["example.test", true],
    ["example.test,127.0.0.1", false],
    ["*", false],
  ])("with no_proxy=%s mentions that variable: %s", async (no_proxy, isProxied) => {
    const refuse = (_, response) => response.writeHead(403).end("refused");
    const [oracle, proxy] = [await standIn(refuse), await standIn(refuse)];
    const http_proxy = proxy.replace("//", "//ci:sesame@");
    const env = { http_proxy, no_proxy, NO_PROXY: "", NODE_USE_ENV_PROXY: "" };
    const { code, stdout, stderr } = await ask(oracle, env);
    expect(code).not.toBe(0);
    expect(stderr.includes("add 127.0.0.1 to no_proxy"), stderr).toBe(isProxied);
    expect(stdout + stderr).not.toContain("sesame");
  });
});
