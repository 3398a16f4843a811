import { exec } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { shellWord } from "../../src/base/text/shell_word.ts";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { findLab } from "../../src/labs/index.ts";
import { buildBroken, type Edit } from "../exam/broken_ports.ts";
import type { DeepRun } from "../exam/deep_part.ts";
import { build, missingTool, PORTS, type Port, programOf, type Tool } from "../exam/ports.ts";
import { formatScore, printRow } from "../exam/table.ts";
import { BUILD_ENVIRONMENT } from "../support/build_environment.ts";

/** An example test in conformance/examples/clients that posts a whole suite. */
interface Client {
  /** Tools needed in addition to those of the port in the same language. */
  readonly tools?: readonly Tool[];
  /** Commands to run before the test, each with what its failure means. */
  readonly steps: readonly (readonly [command: string, failure: string])[];
  readonly test: string;
  /** The test prints this only if it ran and passed. */
  readonly passed: RegExp;
}

/** The version comes from the macros in the header. */
const LIBCURL: Tool = {
  command: "curl/curl.h",
  version: `text=$(printf '#include <curl/curl.h>\\nLIBCURL_VERSION_MAJOR LIBCURL_VERSION_MINOR\\n' | g++ -E -P -x c++ -) && echo "$text" | tail -n 1 | tr ' ' .`,
  min: [7, 68],
  from: "your system's package libcurl4-openssl-dev",
};

const CLIENTS = {
  go: {
    steps: [["go vet .", "it doesn't compile"]],
    test: "go test -count=1 -v -json=false .",
    passed: /^--- PASS: TestPublishedSuite /m,
  },
  rust: {
    // The client's crates need a newer Rust than the port does.
    tools: [
      { command: "cargo", version: "cargo --version", min: [1, 85], from: "https://rustup.rs" },
    ],
    steps: [
      ["cargo fetch", "cargo can't get its crates from a registry"],
      ["cargo test --offline --no-run", "it doesn't compile"],
    ],
    test: "cargo test --offline",
    passed: /^test published_suite \.{3} ok$/m,
  },
  cpp: {
    tools: [LIBCURL],
    steps: [
      [
        "g++ -std=c++17 -Wall -Wextra -Werror oracle_test.cpp -lcurl -o oracle_test",
        "it doesn't compile",
      ],
    ],
    test: "./oracle_test",
    passed: /^6 passed, 0 failed/m,
  },
} as const satisfies Record<string, Client>;

type Language = keyof typeof CLIENTS;

/** Runs the example tests on a correct port and a buggy one. A build error counts as a failure. */
export async function examineClients(
  run: DeepRun,
  languages = Object.keys(CLIENTS) as Language[],
): Promise<void> {
  // A shell would split or expand this name.
  const folder = mkdtempSync(join(tmpdir(), "assay client's $HOME;"));
  const brokenOracle = await startBrokenOracle(run.origin);
  try {
    const trials = await prepareTrials(folder, run.origin, brokenOracle.url);
    for (const language of languages) await examineClient(run, language, trials);
  } finally {
    brokenOracle.close();
    rmSync(folder, { recursive: true });
  }
}

/** One run of a client. It must pass, unless `failure` lists what it must print when it fails. */
interface Trial {
  readonly title: string;
  readonly env: Readonly<Record<string, string>>;
  readonly failure?: readonly string[];
}

/** The first transaction of an epoch gets counter 0. */
const COUNTER_FROM_ZERO: Edit = {
  file: "internal/zab/node.go",
  from: "NewZxid(n.lead.newEpoch, n.lead.nextCounter)",
  to: "NewZxid(n.lead.newEpoch, n.lead.nextCounter-1)",
};

async function prepareTrials(folder: string, origin: string, broken: string): Promise<Trial[]> {
  const go = PORTS.find(({ name }) => name === "go") as Port;
  const problem = missingTool(go) ?? (await build(go));
  if (problem !== null) throw new Error(`the example tests need the Go port: ${problem}`);
  const buggy = await buildBroken(go, findLab("zab"), join(folder, "buggy"), COUNTER_FROM_ZERO);
  const exitsWithError = join(folder, "exits_with_error");
  const env = { ORACLE: origin, PROGRAM: programOf(go, "zabctl") };
  writeFileSync(exitsWithError, `#!/bin/sh\n${shellWord(env.PROGRAM)} "$@"\nexit 3\n`, {
    mode: 0o755,
  });
  const failing = (title: string, changes: Trial["env"], ...failure: string[]): Trial => ({
    title,
    env: { ...env, ...changes },
    failure,
  });
  const PATH = `${dirname(env.PROGRAM)}:${BUILD_ENVIRONMENT["PATH"]}`;
  const brokenAt = (fault: string) => ({ ORACLE: `${broken}/${fault}` });
  return [
    { title: "a correct port", env },
    { title: "a PROGRAM of two words", env: { ...env, PROGRAM: "env zabctl", PATH } },
    {
      title: "a proxy",
      env: { ...env, http_proxy: broken, HTTPS_PROXY: broken, NO_PROXY: "", no_proxy: "" },
    },
    failing(
      "a buggy port",
      { PROGRAM: buggy },
      "5 of 6 cases failed",
      "(counter-from-zero)",
      "nodes[0].last_zxid.counter is 4, expected 5",
      "runbook",
    ),
    failing("a correct dump and exit code 3", { PROGRAM: exitsWithError }, "PROGRAM failed"),
    failing("shell text as PROGRAM", { PROGRAM: `true; ${env.PROGRAM}` }, "PROGRAM failed"),
    failing("an unknown lab", { LAB: "zap" }, "HTTP 404", "unknown lab"),
    failing("an empty list", brokenAt("GET/200"), "no scenarios"),
    failing("a redirected list", brokenAt("GET/302"), "HTTP 302"),
    failing("a redirected POST", brokenAt("POST/303"), "HTTP 303"),
    failing("a POST that isn't judged", brokenAt("POST/202"), "HTTP 202"),
  ];
}

/**
 * Under `/METHOD/STATUS`, responds to that method with that status and no body. It serves the real
 * list for any other request, and redirects lead to that list too.
 */
async function startBrokenOracle(origin: string) {
  const listUrl = `${origin}/v1/labs/zab/suites/published?format=text`;
  const list = await (await fetch(listUrl)).text();
  const server = createServer((request, response) => {
    const [, method, status] = request.url?.split("/") ?? [];
    request.resume().on("end", () => {
      if (request.method === method)
        response.writeHead(Number(status), { Location: listUrl }).end();
      else response.end(list);
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  return { url: `http://127.0.0.1:${port}`, close: () => server.close() };
}

async function examineClient({ tally }: DeepRun, language: Language, trials: readonly Trial[]) {
  const client: Client = CLIENTS[language];
  const name = `the example test in ${language}`;
  const folder = mkdtempSync(join(tmpdir(), "assay-client-"));
  try {
    cpSync(join(PROJECT_ROOT, "conformance/examples/clients", language), folder, {
      recursive: true,
    });
    const problem = await buildClient(language, folder);
    if (problem !== null) {
      tally.check(false, `${name} did not run: ${problem}`);
      printRow("NOT RUN", [name]);
      return;
    }
    let passed = 0;
    for (const { title, env, failure } of trials) {
      const { hasFailed, printed } = await runShell(client.test, folder, env);
      const isRight = failure
        ? hasFailed && failure.every((text) => printed.includes(text))
        : !hasFailed && client.passed.test(printed);
      const expected = failure ? `fail and print ${failure.join(", ")}` : "pass";
      if (tally.check(isRight, `with ${title}, ${name} must ${expected}:\n${printed}`)) passed++;
    }
    printRow(formatScore(passed, trials.length), [name]);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Resolves to null, or to the reason why the client can't run. */
async function buildClient(language: Language, folder: string): Promise<string | null> {
  const client: Client = CLIENTS[language];
  const tools = PORTS.find((port) => port.name === language)?.tools ?? [];
  const problem = missingTool({ tools: [...tools, ...(client.tools ?? [])] });
  if (problem !== null) return problem;
  for (const [command, failure] of client.steps) {
    const { hasFailed, printed } = await runShell(command, folder);
    if (hasFailed) return `${failure}\n${printed}`;
  }
  return null;
}

function runShell(command: string, cwd: string, settings: Trial["env"] = {}) {
  const env = { ...BUILD_ENVIRONMENT, LAB: undefined, NO_PROXY: "127.0.0.1", ...settings };
  return new Promise<{ hasFailed: boolean; printed: string }>((resolve) => {
    exec(`exec 2>&1; ${command}`, { cwd, env }, (error, printed) => {
      resolve({ hasFailed: error !== null, printed });
    });
  });
}
