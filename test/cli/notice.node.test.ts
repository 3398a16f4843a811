import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { simulate } from "../../src/labs/expected.ts";
import { published, runCli, script, temporaryFolder, write } from "./support.ts";

/** Both start a terminal escape sequence. CSI is equivalent to ESC followed by "[". */
const [ESC, CSI] = ["\u001b", "\u009b"];
const HOSTILE = `${ESC}[31mred${CSI}2J`;
const SHOWN = "\\x1b[31mred\\x9b2J";

const folder = temporaryFolder();

async function printed(...args: string[]): Promise<string> {
  const { stdout, stderr } = await runCli(args);
  const all = stdout + stderr;
  expect(all).not.toContain(ESC);
  expect(all).not.toContain(CSI);
  return all;
}

test("control characters are escaped in the name of a missing file", async () => {
  const all = await printed("verify", "--lab", "zab", "--scenario", "A", join(folder, HOSTILE));
  expect(all).toContain(`${SHOWN}: no such file`);
});

test("control characters are escaped in an unknown command", async () => {
  expect(await printed(HOSTILE)).toContain("\\x9b2J");
});

test("control characters are escaped in the names of compared dumps", async () => {
  const dump = simulate(published("D"));
  const [right, wrong] = [dump, dump.with(33, 0)].map((bytes, i) =>
    write(folder, `${i}${HOSTILE}`, bytes),
  ) as [string, string];
  expect(await printed("diff", "--lab", "zab", right, wrong)).toContain(`0${SHOWN}`);
  const none = write(folder, `none${HOSTILE}`, "no dump");
  expect(await printed("diff", "--lab", "zab", none, right)).toContain(
    `none${SHOWN} isn't a valid zab dump`,
  );
});

test("control characters are escaped in an endpoint's response", async () => {
  const server = createServer((_, response) => response.writeHead(403).end(HOSTILE));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const dump = write(folder, "dump", simulate(published("A")));
  const all = await printed(
    ...["verify", "--lab", "zab", "--scenario", "A", dump, "--endpoint", url],
  );
  expect(all).toContain(`returned HTTP 403: ${SHOWN}`);
});

test("control characters are escaped in a program's standard error, except newlines and tabs", async () => {
  const failing = script(
    folder,
    "fails.sh",
    `printf 'one\\n\\ttwo\\033[31m\\033]0;x\\n' >&2; exit 3`,
  );
  const all = await printed(...["events", "--lab", "zab", "--scenario", "A", "--program", failing]);
  expect(all).toMatch(/exited with code 3.*\none\n\ttwo\\x1b\]0;x\n$/);
});

test("control characters are escaped in the notes of a corrected known-failing list", async () => {
  const list = write(folder, "list", `nobody # ${HOSTILE}\n# more ${HOSTILE}\n`);
  const all = await printed(
    ...["exam", "--lab", "zab", "--scenario", "D", "--program", "false", "--known-failing", list],
  );
  expect(all).toContain(`# more ${SHOWN}\n`);
});
