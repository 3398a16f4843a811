import { expect, test } from "vitest";
import { LABS } from "../../src/labs/index.ts";
import { labPreviews } from "../../src/report/exam/lab_previews.ts";
import { parseTerminalOutput } from "../../src/web/model/terminal_output.ts";

const PREVIEWS = labPreviews(LABS);
const HASH = "0123456789abcdef".repeat(4);
const FLAGS = "--seed 42 --nodes 3 --rounds 1000 --proposals 5";
const COMMAND = `./zabctl ${FLAGS}`;

const parse = (text: string) => parseTerminalOutput(text, PREVIEWS);

test.each([
  HASH,
  HASH.toUpperCase(),
  `${HASH}  -\n$ `,
  `$ ${HASH}`,
  `${HASH}$ `,
  `${HASH}%\n~/zab ❯`,
  `${HASH}user@host:~$`,
  `${HASH}dave@cafe:~/zab$ ./zabctl --seed 7`,
  `${HASH}bash-5.2$ `,
  `${HASH}3f2a1b9c8d7e:/# `,
  `${HASH}(venv) [me@box zab]$`,
  `${HASH}C:\\zab>`,
  `$ sha256sum --tag dump.bin\nSHA256 (dump.bin) = ${HASH}`,
  `> Get-FileHash -Algorithm SHA256 d | fl\r\nAlgorithm : SHA256\r\nHash : ${HASH}`,
])("a hash is found alone, and below its command: %j", (output) => {
  expect(parse(output)).toEqual({ sha256: HASH, command: null, isAmbiguous: false });
  for (const lineEnd of ["\n", "\r\n"]) {
    expect(parse(COMMAND + lineEnd + output)).toEqual({
      sha256: HASH,
      command: COMMAND,
      isAmbiguous: false,
    });
  }
});

test.each([
  `$ cargo build --release\n$ ${COMMAND}`,
  `$ cargo run --release -- ${FLAGS}\n  Finished\n  Running \`${COMMAND}\``,
  `$ cargo run -- ${FLAGS} --dump > d\n  Running \`${COMMAND} --dump\`\n$ sha256sum d`,
  `$ ./zabctl --seed 7\nmissing --nodes\n$ ${COMMAND}`,
  `${COMMAND}\nelected node 2`,
  COMMAND.replaceAll(" --", " \\\r\n> --"),
  COMMAND.replaceAll(" --", "\n  --"),
])("the command is found among other lines: %j", (above) => {
  const { command, isAmbiguous } = parse(`${above}\n${HASH}`);
  expect(command.replace(/\s+/g, " ")).toContain(FLAGS);
  expect(isAmbiguous).toBe(false);
});

test.each([
  `${COMMAND}\n${HASH}$ ./zabctl --scenario C\n${HASH}`,
  `${HASH}  a.bin\n${"0".repeat(64)}  b.bin`,
  `${COMMAND} --dump >a\n./zabctl --scenario C --dump >c\nsha256sum a\n${HASH}  a`,
])("several runs are ambiguous: %j", (text) => {
  expect(parse(text)).toMatchObject({ isAmbiguous: true });
});

test.each([
  COMMAND,
  HASH.slice(1),
  `${HASH}0`,
  `${HASH}0$ `,
  `${HASH}${HASH}$ `,
  `${HASH}\n00ff`,
  `${"RFNF".repeat(16)}\n${"A".repeat(64)}`,
  `0 ${HASH}\n1 ${HASH}`,
  `| A | \`${FLAGS}\` | \`${HASH}\` |`,
  `A\t${FLAGS}\t${HASH}`,
  `A${FLAGS}${HASH}`,
  `./tool --key \\\n${HASH}`,
])("flags, table rows, digests and other hex aren't a printed hash: %j", (text) => {
  expect(parse(text)).toBeNull();
});
