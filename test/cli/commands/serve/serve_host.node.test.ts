import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { isShared, parseHost } from "../../../../src/cli/commands/serve/host_option.ts";
import { standIn } from "../../mock_oracle.ts";
import { eventually, ROOT, run, runCli, temporaryFolder, write } from "../../support.ts";

test.each([
  ["localhost", 'is "localhost"; expected an IP address, such as 0.0.0.0'],
  ["127.0.0.1:80", "expected an IP address"],
  ["fe80::1%lo", "expected an IP address"],
  // This range is reserved for documentation, so no machine has it.
  ["192.0.2.1", "192.0.2.1 isn't available on this machine (EADDRNOTAVAIL)"],
])("--host %s gets one line and exit code 2", async (host, message) => {
  const { code, stdout, stderr } = await runCli(["serve", "--host", host]);
  expect([code, stdout, stderr.trimEnd().split("\n")]).toEqual([
    2,
    "",
    [expect.stringContaining(message)],
  ]);
});

test("only an address outside loopback is announced as shared", async () => {
  const local = [await parseHost("127.0.0.1"), "127.0.0.2", "::1", "::ffff:127.0.0.1"];
  const shared = ["0.0.0.0", "::", "10.0.0.127", "::10"];
  expect([...local, ...shared].filter(isShared)).toEqual(shared);
});

describe("an oracle with --host, on a system without CA certificates", () => {
  const [cwd, TMPDIR] = [temporaryFolder(), temporaryFolder()];
  let [url, stdout, stderr] = ["", "", ""];
  let server: ChildProcess;

  beforeAll(async () => {
    const { NODE_EXTRA_CA_CERTS: _, ...env } = process.env;
    const noCertificates = { SSL_CERT_FILE: write(cwd, "none.pem", ""), SSL_CERT_DIR: TMPDIR };
    const args = [join(ROOT, "src/cli/start.js"), "serve", "--host", "127.0.0.1", "--port", "0"];
    server = spawn(process.execPath, args, { env: { ...env, ...noCertificates, TMPDIR } });
    server.stdout.on("data", (chunk) => {
      stdout += chunk;
    });
    server.stderr.on("data", (chunk) => {
      stderr += chunk;
    });
    await Promise.race([once(server.stdout, "data"), once(server, "close")]);
    [url] = /http:.*/.exec(stdout) ?? expect.fail(stderr);
    write(cwd, "dump.bin", "wrong");
  });
  afterAll(() => void server.kill("SIGKILL"));

  /** Sends a request as a proxy would. fetch can't set Host. */
  async function throughProxy(path: string, host: string, scheme: string, ...args: string[]) {
    const headers = ["-H", `Host: ${host}`, "-H", `X-Forwarded-Proto: ${scheme}`];
    const curl = ["-sS", "--noproxy", "*", "-w", "\n%{http_code}", ...headers, ...args, url + path];
    return (await run("curl", curl, { cwd })).stdout;
  }

  const reportFor = (host: string, scheme: string) =>
    throughProxy(
      "/v1/labs/zab/verify?scenario=A&format=text&details=1",
      host,
      scheme,
      ...["--data-binary", "@dump.bin"],
    );

  test("logs each request", async () => {
    await (await fetch(`${url}/v1/labs/raft`)).text();
    await eventually(() => expect(stdout).toMatch(/^\{"operation":.*"lab":"raft","status":200,/m));
  });

  test.each([
    ["https", "https"],
    ["HTTPS, http", "https"],
    ["http", "http"],
    ["http, https", "http"],
    ["httpsx", "http"],
  ])("with X-Forwarded-Proto: %s, links use %s", async (header, scheme) => {
    const origins = (await reportFor("assay.test:8443", header)).match(/\w+:\/\/assay[^/\s]*/g);
    expect(new Set(origins)).toEqual(new Set([`${scheme}://assay.test:8443`]));
  });

  test.each(["a b", "a$(b)"])("rejects the forwarded Host %s", async (host) => {
    expect(await reportFor(host, "https")).toMatch(/"invalid-header".*\n400$/s);
  });

  test.each([
    ["https", "200"],
    ["http", "403"],
  ])("behind TLS, /mcp responds to its own %s origin with %s", async (scheme, status) => {
    const request = [
      ...["-H", `Origin: ${scheme}://assay.test`, "-H", "Content-Type: application/json"],
      ...["-H", "Accept: application/json, text/event-stream"],
      ...["-d", '{"jsonrpc":"2.0","id":1,"method":"ping"}'],
    ];
    expect((await throughProxy("/mcp", "assay.test", "https", ...request)).slice(-3)).toBe(status);
  });

  test("prints no command that passes after a redirect", async () => {
    const proxy = await standIn((request, response) =>
      request.resume().on("end", () => response.writeHead(308, { Location: "/login" }).end()),
    );
    const pages = ["/", "/docs/api.txt", "/docs/ci.txt", "/docs/reference/http.txt"];
    const texts = await Promise.all([
      reportFor("assay.test", "http"),
      ...pages.map((path) => throughProxy(path, "assay.test", "http")),
    ]);
    const commands = texts.map((text) =>
      text.match(/curl -.*(--fail-with-body.*'|\/post_dumps\.sh.*)$/gm),
    );
    expect(commands).not.toContain(null);
    for (const name of ["A.bin", "B.bin", "rust.bin", "go.bin", "digests.txt"])
      write(cwd, name, "");
    for (const command of commands.flat()) {
      const line = command.replaceAll(/https?:\/\/(assay\.test|YOUR_ORACLE)/g, proxy);
      const { code } = await run("sh", ["-c", line], { cwd, env: { no_proxy: "*" } });
      expect(code, command).toBe(47);
    }
  });

  test("serves the manual's nginx configuration unchanged", async () => {
    const [config] = /```nginx.*?```/s.exec(readFileSync(join(ROOT, "docs/deploy.md"), "utf8"));
    expect(await throughProxy("/docs/deploy.txt", "assay.test", "https")).toContain(config);
  });

  test("prints plain commands for a loopback address", async () => {
    expect(await reportFor("localhost:8787", "http")).toMatch(/--fail-with-body --data-binary/);
  });

  test("removes its certificate when it is stopped", async () => {
    const certificates = () => readdirSync(TMPDIR).filter((name) => name.startsWith("assay-ca-"));
    expect(certificates()).toHaveLength(1);
    server.kill("SIGTERM");
    await once(server, "close");
    expect(certificates()).toEqual([]);
  });
});
