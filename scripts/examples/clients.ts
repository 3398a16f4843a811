import { exec } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import type { DeepRun } from "../exam/deep_part.ts";
import { missingTool, PORTS, type Tool } from "../exam/ports.ts";
import { formatScore, printRow } from "../exam/table.ts";
import { BUILD_ENVIRONMENT } from "../support/build_environment.ts";

/** An example test in conformance/examples/clients that posts dump.bin. */
interface Client {
  /** Tools needed in addition to those of the port in the same language. */
  readonly tools?: readonly Tool[];
  /** Commands to run before the test, each with what its failure means. */
  readonly steps: readonly (readonly [command: string, failure: string])[];
  readonly test: string;
  /** The test prints this only if it ran and passed. */
  readonly passed: RegExp;
}

/** Describes a C++ library as a tool, whose version is read from macros in its header. */
function library(header: string, macro: string, min: Tool["min"], packages: string): Tool {
  const source = `#include <${header}>\\n${macro}_MAJOR ${macro}_MINOR\\n`;
  const version = `text=$(printf '${source}' | g++ -E -P -x c++ -) && echo "$text" | tail -n 1 | tr ' ' .`;
  return { command: header, version, min, from: `your system's package ${packages}` };
}

const CLIENTS = {
  go: {
    steps: [["go vet .", "it doesn't compile"]],
    test: "go test -count=1 -v -json=false .",
    passed: /^--- PASS: TestScenarioA /m,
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
    passed: /^test scenario_a \.{3} ok$/m,
  },
  cpp: {
    tools: [
      library("curl/curl.h", "LIBCURL_VERSION", [7, 68], "libcurl4-openssl-dev"),
      library("nlohmann/json.hpp", "NLOHMANN_JSON_VERSION", [3, 7], "nlohmann-json3-dev"),
    ],
    steps: [
      [
        "g++ -std=c++17 -Wall -Wextra -Werror oracle_test.cpp -lcurl -o oracle_test",
        "it doesn't compile",
      ],
    ],
    test: "./oracle_test",
    passed: /^scenario A passed$/m,
  },
} as const satisfies Record<string, Client>;

type Language = keyof typeof CLIENTS;

/** Runs the example tests on a correct and a wrong dump. A build error counts as a failure. */
export async function examineClients(
  run: DeepRun,
  languages = Object.keys(CLIENTS) as Language[],
): Promise<void> {
  for (const language of languages) {
    const folder = mkdtempSync(join(tmpdir(), "assay-client-"));
    try {
      cpSync(join(PROJECT_ROOT, "conformance/examples/clients", language), folder, {
        recursive: true,
      });
      await examineClient(run, language, folder);
    } finally {
      rmSync(folder, { recursive: true });
    }
  }
}

async function examineClient({ tally, origin }: DeepRun, language: Language, folder: string) {
  const client: Client = CLIENTS[language];
  const name = `the example test in ${language}`;
  const shell = (command: string) => runShell(command, folder, origin);
  const tools = PORTS.find((port) => port.name === language)?.tools ?? [];
  let problem = missingTool({ tools: [...tools, ...(client.tools ?? [])] });
  for (const [command, failure] of client.steps) {
    if (problem !== null) break;
    const { hasFailed, printed } = await shell(command);
    if (hasFailed) problem = `${failure}\n${printed}`;
  }
  if (problem !== null) {
    tally.check(false, `${name} did not run: ${problem}`);
    printRow("NOT RUN", [name]);
    return;
  }

  const lab = `${origin}/v1/labs/zab`;
  const correct = await (await fetch(`${lab}/expected?scenario=A&format=dump`)).bytes();
  const wrong = Uint8Array.of(...correct.subarray(0, 8), 0, ...correct.subarray(8));
  const reply = await fetch(`${lab}/verify?scenario=A`, { method: "POST", body: wrong });
  const { answer } = (await reply.json()) as { answer: string };
  const testOn = (dump: Uint8Array) => {
    writeFileSync(join(folder, "dump.bin"), dump);
    return shell(client.test);
  };
  const [passing, failing] = [await testOn(correct), await testOn(wrong)];
  // Compare line by line, because Go indents the message.
  const hasAnswer = answer.split("\n").every((line) => failing.printed.includes(line));
  const results = [
    tally.check(
      !passing.hasFailed && client.passed.test(passing.printed),
      `${name} doesn't pass a correct dump:\n${passing.printed}`,
    ),
    tally.check(
      failing.hasFailed && hasAnswer,
      `${name} doesn't fail and print the report for a wrong dump:\n${failing.printed}`,
    ),
  ];
  printRow(formatScore(results.filter(Boolean).length, results.length), [name]);
}

function runShell(command: string, cwd: string, origin: string) {
  const env = { ...BUILD_ENVIRONMENT, ORACLE: origin, NO_PROXY: "127.0.0.1" };
  return new Promise<{ hasFailed: boolean; printed: string }>((resolve) => {
    exec(`exec 2>&1; ${command}`, { cwd, env }, (error, printed) => {
      resolve({ hasFailed: error !== null, printed });
    });
  });
}
