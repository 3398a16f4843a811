import { expect, test, vi } from "vitest";
import { quotedWord } from "../../../src/base/text/shell_word.ts";
import {
  planWindowsLaunch,
  withCmdAdvice,
} from "../../../src/cli/program/process/windows_command.ts";
import { killWindowsTree } from "../../../src/cli/program/process/windows_process.ts";

/** Tests the decisions for Windows on any system. Nothing here starts a process. */

const r = String.raw;
const FILES = [
  r`.\x.exe`,
  r`.\wrap.cmd`,
  r`.\node.js`,
  r`.\script`,
  r`.\x`,
  r`.\run.ps1`,
  r`.\RUN.SH`,
  r`.\zab.py`,
  r`.\tool.js.cmd`,
  r`my dir\y.exe`,
  r`my dir\w.bat`,
  r`O'Brien\x.exe`,
  r`\\host\share\x.exe`,
  r`C:\Program Files\node.exe`,
  r`C:\Windows\cmd.exe`,
];
const MACHINE = {
  env: { PATH: r`"C:\Program Files";;C:\Windows` },
  isFile: (path: string) => FILES.includes(path),
};
const plan = (command: string, args = "", paths = {}) =>
  planWindowsLaunch(command, args, paths, MACHINE);

test.each([
  ["x.exe", [r`.\x.exe`]],
  [r`.\x.exe run`, [r`.\x.exe`, "run"]],
  ["./x", [r`.\x.exe`]],
  [r`"my dir\y.exe"`, [r`my dir\y.exe`]],
  ["'my dir/y'", [r`my dir\y.exe`]],
  [quotedWord(r`O'Brien\x.exe`), [r`O'Brien\x.exe`]],
  [r`O'Brien\x.exe`, [r`O'Brien\x.exe`]],
  [r`\\host\share\x.exe`, [r`\\host\share\x.exe`]],
  [
    r`node ..\_a\ "b\" 'c & d' 50% ""`,
    [r`C:\Program Files\node.exe`, "..\\_a\\", "b\\", "c & d", "50%", ""],
  ],
  ["node node.js", [r`C:\Program Files\node.exe`, "node.js"]],
  ["cmd /c wrap", [r`C:\Windows\cmd.exe`, "/c", "wrap"]],
])("%s starts without a shell", (command, words) => {
  expect(plan(command)).toEqual({ words, line: null });
});

test.each(["a b", "a&b", "%OS%", 'a"b', "it's!", "a\nb", "", "C:\\a\\"])(
  "%j reaches an .exe unchanged, as a flag and as a path",
  (text) => {
    const paths = { "{input}": text, "{dump}": text };
    expect(plan('x {input} "--out={dump}"', `--name ${quotedWord(text)}`, paths).words).toEqual([
      r`.\x.exe`,
      text,
      `--out=${text}`,
      "--name",
      text,
    ]);
  },
);

test.each([
  ["wrap", "--days 3", r`.\wrap.cmd --days 3`],
  ["./wrap.cmd 'a b'", "'a&b' '' 0,1 a=b", r`.\wrap.cmd "a b" "a&b" "" "0,1" "a=b"`],
  ["'my dir/w.bat' {input}", "'a b\\'", r`"my dir\w.bat" "C:\in\a&b.txt" "a b\\"`],
  ["./x {input} 2>&1 | ./x a/b", "'(a)'", r`.\x "C:\in\a&b.txt" 2>&1 | .\x a/b "(a)"`],
  [r`cd "my dir" && y.exe %TEMP%`, "-n 1", r`cd "my dir" && y.exe %TEMP% -n 1`],
  [r`%TOOLS%\z <{input}`, "", r`%TOOLS%\z <"C:\in\a&b.txt"`],
  ["./zab.py", "", r`.\zab.py`],
  ["tool.js", "", r`.\tool.js.cmd`],
  ["type {input}", "", r`type "C:\in\a&b.txt"`],
])("%s with %s goes through cmd.exe", (command, args, line) => {
  expect(plan(command, args, { "{input}": r`C:\in\a&b.txt` })).toEqual({ words: null, line });
});

test.each(["%OS%", 'a"&mkdir ran&rem "', "!PATH!", "a\nb", "a\rb"])(
  "%j never reaches cmd.exe",
  (text) => {
    for (const command of ["wrap", "x | x", "cmd /c wrap"]) {
      expect(() => plan(command, quotedWord(text))).toThrow("cmd.exe would interpret");
      const withInput = () => plan(`${command} {input}`, "", { "{input}": text });
      expect(withInput).toThrow("cmd.exe would interpret");
    }
  },
);

test.each(["cmd /c wrap", "x | cmd /c wrap", r`cd a && C:\Windows\CMD.EXE /d /c wrap`])(
  "%s refuses an operator, which quotes wouldn't protect",
  (command) => {
    const withInput = () => plan(`${command} {input}`, "", { "{input}": "a&b" });
    expect(withInput).toThrow("remove cmd /c");
    expect(() => plan(command, "'a&b'")).toThrow("remove cmd /c");
  },
);

test("an argument named cmd isn't taken for cmd.exe", () => {
  expect(plan("x cmd", "--name 'a&b'").words).toEqual([r`.\x.exe`, "cmd", "--name", "a&b"]);
});

test("the name of an input that goes to stdin is never refused", () => {
  for (const command of ["wrap", "x | x", "cmd /c wrap"]) {
    expect(plan(command, "", { "{input}": "R&D 5%.txt" })).toEqual(plan(command));
  }
});

test.each([
  ["missing.exe", "", "missing.exe wasn't found"],
  ["missing | x", "", "missing wasn't found"],
  [
    "./script",
    "",
    "./script has no extension, so Windows can't start it; build it as ./script.exe or, if it is a script, put its interpreter before it",
  ],
  ["script | x", "", "script has no extension"],
  ["./run.ps1", "", './run.ps1 needs its interpreter on Windows; put "powershell -File" before it'],
  ["RUN.SH | x", "", 'put "bash"'],
  ["node.js", "", 'put "node"'],
  ["missing.js", "", "missing.js wasn't found"],
  ['x " | x', "'a&b'", 'missing closing quote (")'],
  ["cmd /c wrap", "'a&b'", 'cmd.exe would interpret "a&b"; remove cmd /c from the command'],
  ["wrap", "5%", 'the "%" in "5%"; start an .exe directly, without a wrapper or shell syntax'],
])("%s with %j isn't started", (command, args, message) => {
  expect(() => plan(command, args)).toThrow(message);
});

test.each([
  ["'z' is not recognized as an internal or external command,\r\n", "not-started"],
  ["line 1: the command is not recognized", "rejected"],
])("an error exit with %j is %s", (stderr, kind) => {
  expect(withCmdAdvice({ kind: "rejected", message: "", stderr }).kind).toBe(kind);
});

function killWith(state: object) {
  const [kill, run] = [vi.fn(), vi.fn()];
  const child = { pid: 7, exitCode: null, signalCode: null, kill, ...state };
  const isKilled = killWindowsTree(child, run, { SystemRoot: r`D:\Win` });
  return {
    isKilled,
    kills: kill.mock.calls.length,
    runs: run.mock.calls.map((c) => c.slice(0, 2)),
  };
}

test("a running program is killed with its children, by the system's own taskkill", () => {
  const runs = [[r`D:\Win\System32\taskkill.exe`, ["/f", "/t", "/pid", "7"]]];
  expect(killWith({})).toEqual({ isKilled: true, kills: 1, runs });
});

test.each([{ exitCode: 0 }, { signalCode: "SIGKILL" }])(
  "the id of a program that has exited isn't used (%j)",
  (state) => {
    expect(killWith(state)).toEqual({ isKilled: false, kills: 0, runs: [] });
  },
);
