/**
 * `node scripts/ci/bindings.ts` writes src/api/http/worker_env.d.ts, the types of the bindings in
 * wrangler.toml. With --check it only fails if the file is out of date.
 */
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";

const FILE = "src/api/http/worker_env.d.ts";
const RAW = "build/worker_env.d.ts";

mkdirSync("build", { recursive: true });
const options = ["--config=wrangler.toml", "--include-runtime=false", "--strict-vars=false"];
execFileSync("wrangler", ["types", RAW, ...options], {
  stdio: ["ignore", "ignore", "inherit"],
});
const [env] = /^interface __BaseEnv_Env \{[^}]*\}\n/m.exec(readFileSync(RAW, "utf8")) ?? [];
if (env === undefined) throw new Error("wrangler types wrote no Env");
// Remove the Durable Object's class from the type: it would be imported from the built Worker,
// which has no types.
const members = env.replace(/<import\(.*>/, "");
const text = `// Written by \`node scripts/ci/bindings.ts\` from wrangler.toml.
${members.replace("__BaseEnv_Env", "Env").replaceAll("\t", "  ")}`;
if (!process.argv.includes("--check")) writeFileSync(FILE, text);
else if (readFileSync(FILE, "utf8") !== text) {
  console.error(
    `${FILE} doesn't match wrangler.toml; run node scripts/ci/bindings.ts to update it`,
  );
  process.exitCode = 1;
}
