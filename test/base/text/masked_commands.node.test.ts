import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { maskCommand } from "../../../src/base/text/masked_commands.ts";
import { quotedWord } from "../../../src/base/text/shell_word.ts";

const folder = mkdtempSync(join(tmpdir(), "assay-"));
const printer = `#!/bin/sh\nprintf '<%s>' "$@" "$KEY" "$key" "$monkey" "$API_TOKEN"`;
writeFileSync(join(folder, "x"), printer, { mode: 0o755 });
afterAll(() => rmSync(folder, { recursive: true }));

function run(command: string, variables: Record<string, string> = {}) {
  const settings = Object.entries(variables).map(([name, text]) => `${name}=${quotedWord(text)}`);
  const options = { cwd: folder, env: { PATH: process.env.PATH } };
  const { status, stdout } = spawnSync("sh", ["-c", [...settings, command].join("\n")], options);
  return { status, stdout: String(stdout) };
}

test.each([
  ["API_TOKEN=a ./x", `API_TOKEN="\${API_TOKEN:?}" ./x`],
  ["sh -c 'KEY=a ./x'", `sh -c 'KEY='"\${KEY:?}"' ./x'`],
  ['./x -e "KEY=a"', `./x -e "KEY=\${KEY:?}"`],
  ["./x --api-key 12345678", `./x --api-key "\${FLAG_API_KEY:?}"`],
  ["./x db://ann:a@host/db", `./x db://ann:"\${URL_PASSWORD:?}"@host/db`],
  ["KEY=a ./x; KEY=b ./x", `KEY="\${KEY:?}" ./x; KEY="\${KEY_2:?}" ./x`],
])("%s is shown as %s", (typed, shown) => expect(maskCommand(typed)).toBe(shown));

test.each<[string, Record<string, string>]>([
  // Assignments.
  [`LC_ALL=C KEY='@1 @2' API_TOKEN="@3\\" @4"@5 ./x`, { KEY: "@1 @2", API_TOKEN: '@3" @4@5' }],
  ["env API_TOKEN='$@1' ./x", { API_TOKEN: "$@1" }],
  ["env 2FA_TOKEN=@1 printenv 2FA_TOKEN", { _2FA_TOKEN: "@1" }],
  ["./x run KEY=@1 api_key=@2 apiKey=@3", { KEY: "@1", api_key: "@2", apiKey: "@3" }],
  ["./x apikey=@1", { apikey: "@1" }],
  ["./x --env=API_TOKEN=@1 --env=key=@2", { API_TOKEN: "@1", key: "@2" }],
  ["./x --env key=@1 --env='monkey=@2'", { key: "@1", monkey: "@2" }],
  ["KEY=@1$(echo a) ./x", { KEY: "@1" }],
  // Ordinary names, where a shell assigns them.
  ["key=@1 monkey=@2 ./x", { key: "@1", monkey: "@2" }],
  ["A='a b' B=$(echo b) key=@1 ./x", { key: "@1" }],
  ["cd .&&key=@1 ./x", { key: "@1" }],
  ["cd .\nkey=@1 \\\n  monkey=@2 ./x", { key: "@1", monkey: "@2" }],
  ["(export A=1 key=@1; ./x)", { key: "@1" }],
  ["env -i -u A 'key=@1' ./x", { key: "@1" }],
  ["if true; then key=@1 ./x; fi", { key: "@1" }],
  ["bash -ec 'key=@1 ./x'", { key: "@1" }],
  ["sh -e -c 'cd .; key=@1 ./x'", { key: "@1" }],
  // Flags.
  [
    "./x --token @1345678 --db-password=@2345678",
    { FLAG_TOKEN: "@1345678", FLAG_DB_PASSWORD: "@2345678" },
  ],
  [
    "./x -secret '@1 45678' --apiKey=-@245678",
    { FLAG_SECRET: "@1 45678", FLAG_APIKEY: "-@245678" },
  ],
  [
    "./x '--token' '@1345678' '--secret=@2345678'",
    { FLAG_TOKEN: "@1345678", FLAG_SECRET: "@2345678" },
  ],
  ["./x --token \\\n  @1345678</dev/null", { FLAG_TOKEN: "@1345678" }],
  ["./x --no-password --token @1345678", { FLAG_TOKEN: "@1345678" }],
  ["TOKEN=$A; ./x --token @1345678", { FLAG_TOKEN: "@1345678" }],
  // URLs.
  ["./x --db=db://u:@1@h redis://:@2@h", { URL_PASSWORD: "@1", URL_PASSWORD_2: "@2" }],
  ["./x 'db://a@b:@1(;&#:@2@h/?a=b@c'", { URL_PASSWORD: "@1(;&#:@2" }],
  [`./x "db://\${A:-u}:"@1@h`, { URL_PASSWORD: "@1" }],
  ["KEY=db://u:@1@h ./x", { KEY: "db://u:@1@h" }],
  // Quotes.
  [`./x 'f(api_key="@1 @2", key=abs)'`, { api_key: "@1 @2" }],
  [`./x "f(api_key='@1  *', n=1)"`, { api_key: "@1  *" }],
  [`./x "KEY='\\$@1'"`, { KEY: "$@1" }],
  [`./x it\\'s 'KEY='@1`, { KEY: "@1" }],
  [`sh -c 'KEY="@1 @2" ./x --token @3345678'`, { KEY: "@1 @2", FLAG_TOKEN: "@3345678" }],
  [`sh -c "KEY=\\"@1 @2\\" ./x"`, { KEY: "@1 @2" }],
  [`sh -c 'KEY='\\''@1 @2'\\'' ./x'`, { KEY: "@1 @2" }],
  [`sh -c 'KEY='"'"'@1 @2'"'"' ./x'`, { KEY: "@1 @2" }],
  [`KEY="$(./x --token '@1  5678')" ./x`, { FLAG_TOKEN: "@1  5678" }],
  ["./x `./x --token @1345678`", { FLAG_TOKEN: "@1345678" }],
  ["# It's a test.\nKEY=@1 ./x", { KEY: "@1" }],
])("%j hides its secrets, and gives the same output with %j", (typed, variables) => {
  const shown = maskCommand(typed);
  expect(shown).not.toMatch(/@\d/);
  expect(maskCommand(shown)).toBe(shown);
  const expected = run(typed);
  expect(expected.stdout).toContain("@1");
  expect(run(shown, variables)).toEqual(expected);
});

test.each([
  "KEY=$K ./x",
  'KEY="$(cat a b)" ./x',
  "KEY=`cat a` ./x",
  `sh -c 'KEY=$K API_KEY="$K" ./x' "KEY=\\$K" "KEY='$K'" 'KEY='"$K"`,
  "KEY= ./x 'API_KEY=' 'a'",
  "KEYS=a ./x",
  "./x --key=12345678 a/KEY=b",
  "./x api_key={input} KEY=a/{dump}",
  "./x key=7 monkey=7 'key=7' Key=7",
  "A=1 env -i ./x key=7",
  "awk -v key=2 -f a.awk",
  "python3 -c 'x = [1]; key=abs; sorted(x,\n  key=key)'",
  "python3 -c 'print(sorted(x, key=abs), dict(key=1))' key=7",
  "./x --token 1234567 --secret='1234567'",
  "./x --token-file 12345678 --tokens 12345678 token 12345678",
  "./x --token  --following-flag --secret '--following-flag'",
  './x --token $MY_TOKEN --secret="$MY_SECRET"',
  "./x --token {stream} --secret {input}.secret",
  "./x --token\n./following --token >following",
  "./x http://host:8080/a@b http://host:8080?a@b ssh://git@host:22 http://[::1]:80",
  `./x db://u:$PASSWORD@h "db://u:\${P}@h" 'db://u:'"$P"'@h' db://u:{input}@h db://u:@h`,
])("%j stays as it is", (typed) => expect(maskCommand(typed)).toBe(typed));
