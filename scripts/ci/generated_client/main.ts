/**
 * Generates a Go client from an oracle's /openapi.json with oapi-codegen, and runs client_test.go
 * on it. go.mod pins the generator, which needs Go 1.26.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { BUILD_ENVIRONMENT } from "../../support/build_environment.ts";

const DOWNLOADS = {
  "openapi.json": "/openapi.json",
  "dump.bin": "/v1/labs/zab/expected?scenario=A&format=dump",
};

const COMMANDS = `
  go tool oapi-codegen -config oapi-codegen.yaml openapi.json
  test -z "$(gofmt -l client_test.go)"
  go test -count=1 -v -vet=all .`;

const oracle = await startOracle();
const folder = mkdtempSync(join(tmpdir(), "assay-client-"));
try {
  cpSync(import.meta.dirname, folder, { recursive: true });
  for (const [file, path] of Object.entries(DOWNLOADS)) {
    const response = await fetch(oracle.url + path);
    if (!response.ok) throw new Error(`${path}: HTTP ${response.status}`);
    writeFileSync(join(folder, file), await response.bytes());
  }
  const env = { ...BUILD_ENVIRONMENT, ORACLE: oracle.url };
  const shell = spawn("sh", ["-exc", COMMANDS], { cwd: folder, env, stdio: "inherit" });
  const [code] = await once(shell, "exit");
  process.exitCode = code ?? 1;
} finally {
  rmSync(folder, { recursive: true });
  await oracle.stop();
}
