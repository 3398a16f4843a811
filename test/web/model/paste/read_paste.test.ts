import { expect, test } from "vitest";
import { LABS } from "../../../../src/labs/index.ts";
import { labPreviews } from "../../../../src/report/links/lab_previews.ts";
import { readPaste } from "../../../../src/web/model/paste/read_paste.ts";
import { xxd } from "../../../support/xxd.ts";

const PREVIEWS = labPreviews(LABS);
const HASH = "0123456789abcdef".repeat(4);
const OTHER = "fedcba9876543210".repeat(4);
const FLAGS = "--seed 42 --nodes 3 --rounds 1000 --proposals 5";
const COMMAND = `./zabctl ${FLAGS}`;

const parse = (text: string) => readPaste(text, PREVIEWS);

test.each([
  HASH,
  HASH.toUpperCase(),
  `${HASH}  -\n$ `,
  `$ ${HASH}`,
  `sha256:${HASH}`,
  `\x1b[32m${HASH}\x1b[0m`,
  `$ make run\n${HASH}`,
  `me@box:~/zab$ sha256sum d\n${HASH}  d`,
  `PS C:\\zab> .\\mine.exe\n${HASH}`,
  `SHA256 hash of d:\r\n${HASH.replace(/..(?!$)/g, "$& ")}\r\nCertUtil: done.`,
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
  expect(parse(output)).toEqual({ kind: "hash", sha256: HASH, command: null });
  for (const lineEnd of ["\n", "\r\n"]) {
    expect(parse(COMMAND + lineEnd + output)).toEqual({
      kind: "hash",
      sha256: HASH,
      command: COMMAND,
    });
  }
});

test.each([
  `$ cargo build --release\n$ ${COMMAND}`,
  `$ cargo run --release -- ${FLAGS}\n  Finished\n  Running \`${COMMAND}\``,
  `$ cargo run -- ${FLAGS} --dump > d\n  Running \`${COMMAND} --dump\`\n$ sha256sum d`,
  `$ ./zabctl --seed 7\nmissing --nodes\n$ ${COMMAND}`,
  `${COMMAND}\nelected node 2`,
  `$ docker build -q .\nsha256:${OTHER}\n$ ${COMMAND}`,
  COMMAND.replaceAll(" --", " \\\r\n> --"),
  COMMAND.replaceAll(" --", "\n  --"),
])("the command is found among other lines: %j", (above) => {
  const { kind, command } = parse(`${above}\n${HASH}`);
  expect(command.replace(/\s+/g, " ")).toContain(FLAGS);
  expect(kind).toBe("hash");
});

test.each([
  [FLAGS, FLAGS],
  [`go run . ${FLAGS}`, `go run . ${FLAGS}`],
  [`$ ${COMMAND}`, null],
])("flags after a hash belong to it, unless they follow a prompt: %s", (below, command) => {
  expect(parse(`${HASH} ${below}`)).toEqual({ kind: "hash", sha256: HASH, command });
  expect(parse(`${HASH}\n${below}`)).toEqual({ kind: "hash", sha256: HASH, command });
});

const hashesOf = (text: string) => parse(text).hashes?.map(({ sha256 }) => sha256);

test.each([
  ["a label", `go: ${HASH}`, [HASH]],
  ["a label on the line above", `${COMMAND}\nexpected:\n${HASH}`, [HASH]],
  ["a label without a colon", `${COMMAND}\nwant\n${HASH}`, [HASH]],
  ["a label after the hash", `${COMMAND}\n${HASH} expected`, [HASH]],
  ["other words", `FAIL TestZab\n${HASH}`, [HASH]],
  ["Go", `zab_test.go:41: got ${HASH}, want ${OTHER}`, [HASH, OTHER]],
  ["Rust", `assertion failed\n  left: "${HASH}"\n right: "${OTHER}"`, [HASH, OTHER]],
  ["older Rust", `  left: \`"${HASH}"\`,\n right: \`"${OTHER}"\`', src/a.rs:3`, [HASH, OTHER]],
  [
    "GoogleTest",
    `  Hash()\n    Which is: "${HASH}"\n  kA\n    Which is: "${OTHER}"`,
    [HASH, OTHER],
  ],
  ["a hash at the start of a line", `${COMMAND}\n${HASH}\ngot ${OTHER}`, [HASH, OTHER]],
  ["sha256sum", `${HASH}  a.bin\n${OTHER} *b.bin`, [HASH, OTHER]],
  ["bare hashes", `${HASH}\n${OTHER}\n${HASH}`, [HASH, OTHER]],
  ["CI", `2026-03-01T10:00:00.1234567Z \x1b[1;31mgot\x1b[0m ${HASH}\r\n`, [HASH]],
  ["a number like xxd's offset", `2026: ${HASH}`, [HASH]],
  ["two spellings", `go: ${HASH.toUpperCase()}\ncpp: ${HASH}`, [HASH]],
  ["an image", `Digest: sha256:${OTHER}\nFROM go@sha256:${OTHER}\ngo: ${HASH}`, [HASH]],
  ["a label named sha256", `dump sha256: ${HASH}`, [HASH]],
  ["a SHA-512", `sum ${OTHER}${OTHER}\ngo: ${HASH}`, [HASH]],
  ["flags and words", `run(${FLAGS}) = ${HASH}`, [HASH]],
  ["flags and a colon", `${COMMAND}: ${HASH}`, [HASH]],
  ["two runs", `${COMMAND}\n${HASH}dev@box$ ./zabctl --scenario C\n${HASH}`, [HASH, HASH]],
  ["two commands", `${COMMAND} >a\n./zabctl --scenario C >c\nsha256sum a\n${HASH}  a`, [HASH]],
  ["two rows", `${FLAGS}\t${HASH}\n--scenario C\t${OTHER}`, [HASH, OTHER]],
  ["many lines", `${"tick 1: node 0 has 3 rounds\n".repeat(40_000)}go: ${HASH}`, [HASH]],
])("hashes are found in a log with %s", (_, text, hashes) => {
  expect(hashesOf(text)).toEqual(hashes);
});

test.each([
  `--- scenario A: ${FLAGS}`,
  `12:00:01 running \`${COMMAND} --dump\` now`,
  `exec [./zabctl ${FLAGS}]: failed`,
  `args: ${JSON.stringify(FLAGS.split(" "))}`,
  `cargo run --release -- ${FLAGS.replaceAll(/ (?=\d)/g, "=")}.`,
])("flags are found among other words: %s", (line) => {
  const [{ command }] = parse(`${line}\ngo: ${HASH}`).hashes;
  expect(command.flags.replace(" --dump", "")).toBe(FLAGS);
});

test("a hash keeps its lines, and a long line is shortened around it", () => {
  const [{ lines }] = parse(`go: ${HASH}\n${"x".repeat(999)} ${HASH} ${"y".repeat(999)}`).hashes;
  expect(lines).toEqual([`go: ${HASH}`, `…${"x".repeat(119)} ${HASH} ${"y".repeat(119)}…`]);
});

const flags = (isTableRow: boolean) => ({ kind: "flags", isTableRow });
const OTHER_TEXT = { kind: "other" };

test.each([
  [COMMAND, flags(false)],
  ["--sed 5", flags(false)],
  [COMMAND.replaceAll(" --", " \\\n --"), flags(false)],
  [`| A | \`${FLAGS}\` | \`${HASH}\` |`, flags(true)],
  [`| id | flags | hash |\n|---|---|---|\n| A | ${FLAGS} | ${HASH} |`, flags(true)],
  [`A\t${FLAGS}\t${HASH}`, flags(true)],
  [`A${FLAGS}${HASH}`, flags(true)],
  [`${COMMAND} # ${HASH}`, flags(true)],
  [`# digests\n0 ${HASH}\n1 ${HASH}`, { kind: "run-log", of: "digests" }],
  ['{"tick":0,"kind":"timer"}', { kind: "run-log", of: "events" }],
  [" https://assay.example/#explore?lab=kv\n", { kind: "link", fragment: "#explore?lab=kv" }],
  [HASH.slice(1), OTHER_TEXT],
  [`${HASH}0$ `, OTHER_TEXT],
  [`${HASH}${HASH}  a.bin`, OTHER_TEXT],
  [`$ docker build -q .\nsha256:${HASH}`, OTHER_TEXT],
  ["$ cargo test --release\nerror: could not compile", OTHER_TEXT],
  ["want:\n00000000  44 53 45 5a  |DSEZ|", OTHER_TEXT],
])("other text is classified: %j", (text, paste) => {
  expect(parse(text)).toEqual(paste);
});

test.each([
  [`./tool --key \\\n${HASH}`, { kind: "flags" }],
  [`./tool --key ${HASH}\n${OTHER}`, { kind: "hash", sha256: OTHER }],
  ["./tool dump all", { kind: "flags" }],
  [`dump --n 1 all\t${OTHER}`, flags(true)],
])("a custom lab's arguments are recognised: %j", (text, paste) => {
  const scenarios = [`--key ${HASH}`, "dump all", "dump --n 1 all"].map((flags) => ({ flags }));
  expect(readPaste(text, [{ scenarios }])).toMatchObject(paste);
});

const BYTES = Uint8Array.from({ length: 50 }, (_, i) => (i < 48 ? 0 : 0x24));
const ZEROS = " 00".repeat(8);

test.each([
  ["xxd", xxd(BYTES), null],
  [
    "xxd with CRLF and colours",
    xxd(BYTES).replace(/2424/, "\x1b[1;32m$&\x1b[0m").replaceAll("\n", "\r\n"),
    null,
  ],
  [
    "hexdump -C",
    `00000000 ${ZEROS} ${ZEROS}  |${".".repeat(16)}|\n*\n00000030  24 24   |$$|\n00000032\n`,
    null,
  ],
  ["od", `0000000${ZEROS}${ZEROS}\n*\n0000060 24 24\n0000062\n`, null],
  ["xxd between prompts", `$ xxd d.bin\n${xxd(BYTES)}me@box:~$ `, null],
  ["xxd below its command", `${COMMAND} --dump | xxd\n${xxd(BYTES)}`, `${COMMAND} --dump | xxd`],
])("a listing is decoded: %s", (_, text, command) => {
  expect(parse(text)).toEqual({ kind: "listing", decoded: BYTES, command });
});

test.each([
  ["a missing row", `$ xxd d\n${xxd(BYTES).replace(/00000010.*\n/, "")}`, 3],
  ["a damaged digit", xxd(BYTES).replace("2424", "24z4"), 4],
  ["a damaged last offset", xxd(BYTES).replace("00000030", "0000003o"), 4],
  ["no first row", xxd(BYTES).replace(/.*\n/, ""), 1],
  ["no row after *", `0000000${ZEROS}${ZEROS}\n*\n`, 2],
  ["swapped words", "0000000 5344 5a45\n0000004", 1],
])("a listing with %s gets the decoder's error", (_, text, line) => {
  expect(parse(text)).toMatchObject({ kind: "listing", decoded: { line } });
});
