/**
 * Follows docs/own_labs.md with the real ports. A specification change is applied to the Rust and
 * Go ports, but "forgotten" in the C++ port, which every check must then catch. So are the changes
 * that follow it.
 */
import {
  appendFileSync,
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { parse } from "yaml";
import { shellWord } from "../../src/base/text/shell_word.ts";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { instantiateScenario, listedScenarios } from "../../src/labs/define.ts";
import { findLab } from "../../src/labs/index.ts";
import { type Edit, run } from "../exam/broken_ports.ts";
import type { DeepRun } from "../exam/deep_part.ts";
import { folderOf, PORTS, type Port, programOf } from "../exam/ports.ts";
import { formatScore, printRow } from "../exam/table.ts";
import type { Tally } from "../exam/tally.ts";
import { TEST_PROJECTS } from "../exam/test_projects.ts";
import { buildPlanted } from "../planted/planted_builds.ts";
import { withServer } from "./with_server.ts";

const ZAB = findLab("zab");
const MANUAL = readFileSync(join(PROJECT_ROOT, "docs/own_labs.md"), "utf8");
const EXAMPLES = join(PROJECT_ROOT, "conformance/examples");
const ENVIRONMENT = `export PATH=${shellWord(join(PROJECT_ROOT, "bin"))}:"$PATH" TMPDIR="$PWD/tmp" CTEST_OUTPUT_ON_FAILURE=1`;

/** The groups of a pattern's first match in the manual. */
function inManual(pattern: string): string[] {
  const match = new RegExp(pattern, "m").exec(MANUAL);
  if (match === null) throw new Error(`the manual has no ${pattern}`);
  return match.slice(1);
}

/** The first line in the manual that matches `start` at its beginning. */
const printed = (start: string): string => inManual(`^(${start}.*)`).join("");

interface Change {
  readonly name: string;
  /** The source edits, keyed by port name. */
  readonly edits: Readonly<Record<string, Edit>>;
  readonly layout?: Edit;
  /** The expected output of the exported tests for the forgotten port. */
  readonly testOutput: RegExp;
  readonly later?: readonly LaterChange[];
}

/** Replaces the previous edit of each port's node. */
interface LaterChange {
  /** Absent for a revert to the original source. */
  readonly edit?: Omit<Edit, "file">;
  /** Whether a published case shows the change. */
  readonly altersHash: boolean;
}

const insertion = (file: string, from: string, added: string): Edit => ({
  file,
  from,
  to: added + from,
});
const shorterTimer = (file: string): Edit => ({ file, from: " = 150", to: " = 30" });

const [ADDED_LINE = "", NEXT_LINE = ""] = inManual("^```diff\n\\+(.*\n) (.*\n)");

const CHANGES: readonly Change[] = [
  {
    name: "a new field",
    edits: {
      rust: insertion("src/zab/dump.rs", "put_zxid(out, node.history", "put_u32(out, 7); "),
      go: insertion(
        "internal/zab/dump.go",
        "b = appendZxid(b, n.lastZxid",
        "b = le.AppendUint32(b, 7); ",
      ),
      cpp: insertion(
        "src/zab/dump.cpp",
        "append_zxid(out, last_zxid",
        "append_little_endian(out, 7U); ",
      ),
    },
    layout: insertion("myzab/layout.ksy", NEXT_LINE, ADDED_LINE),
    testOutput: /nodes\[0?\]\.weight/,
  },
  {
    name: "a timer",
    edits: {
      rust: shorterTimer("src/zab/node.rs"),
      go: shorterTimer("internal/zab/node.go"),
      cpp: shorterTimer("src/zab/node.cpp"),
    },
    testOutput: /^ *hint /m,
    later: [
      { altersHash: true },
      { edit: { from: " = 50", to: " = 40" }, altersHash: false },
      { edit: { from: " = 150", to: " = 30" }, altersHash: true },
    ],
  },
];

/** What the logs say before the change is recorded, and afterwards. */
const UNRECORDED = /on purpose, cpp doesn't have the change yet/;
const ONLY_CPP_OUTDATED = /^cpp: .*\ncause +found: The output equals the previous recording/m;
const ONLY_CPP_DIFFERS = /rust and go agree; cpp differs/;
const OUTDATED = /cause +found: The output equals (the|this case's) previous recording/;

/** Applies the manual's edits to the example workflow. */
function editWorkflow(workflow: string): string {
  const [diff = ""] = inManual("^```diff\n(@@[^`]*)");
  return diff
    .split(/^@@.*\n/m)
    .slice(1)
    .reduce((text, hunk) => {
      const without = (sign: string) =>
        hunk.replaceAll(new RegExp(`^[${sign}].*\n`, "gm"), "").replaceAll(/^./gm, "");
      if (!text.includes(without("+"))) throw new Error(`three_ports.yml has no ${without("+")}`);
      return text.replace(without("+"), without("-"));
    }, workflow);
}

/** The commands that run a workflow's Assay steps on the ports in bin/. */
function listActionSteps(workflow: string): string[] {
  const steps: { uses?: string; with: object }[] = parse(workflow).jobs.zab.steps;
  const programs = PORTS.map(({ name }) => `bin/${name}`).join("\n");
  return steps
    .filter(({ uses }) => uses?.includes("/assay@"))
    .map((step) => {
      const variables = Object.entries({ ...step.with, programs }).map(
        ([name, value]) => `ASSAY_${name.toUpperCase()}=${shellWord(String(value))}`,
      );
      const action = shellWord(join(PROJECT_ROOT, "scripts/action.sh"));
      return `RUNNER_TEMP="$TMPDIR" ${variables.join(" ")} bash ${action}`;
    });
}

function beforeAndAfter(folder: string, { file, from, to }: Edit): [string, string] {
  const text = readFileSync(join(folder, file), "utf8");
  if (text.split(from).length !== 2) throw new Error(`${file} must have ${from} exactly once`);
  return [text, text.replace(from, to)];
}

/**
 * Builds an edited port with `buildPlanted`, which is quick and cached, by turning the edit into a
 * patch that replaces the whole file.
 */
async function buildChanged(port: Port, edit: Edit): Promise<string> {
  const [before = [], after = []] = beforeAndAfter(folderOf(port), edit).map((text) =>
    text.trimEnd().split("\n"),
  );
  const diff = [
    `--- a/${edit.file}\n+++ b/${edit.file}\n@@ -1,${before.length} +1,${after.length} @@\n`,
    ...before.map((line) => `-${line}\n`),
    ...after.map((line) => `+${line}\n`),
  ].join("");
  return (await buildPlanted({ port: port.name, diff }, ZAB)).program;
}

/** Runs a command in the temporary project, checks its exit code and output, and returns stdout. */
type Shell = (command: string, code?: number, output?: RegExp) => Promise<string>;

/** The exit code of each language's test runner when a test fails. */
const TEST_FAILURES: Readonly<Record<string, number>> = { go: 1, rust: 101, cpp: 8 };
const CURL_FAILURE = 22;

/** A command that checks bin/cpp, and its exit code on a mismatch. */
type Route = readonly [command: string, failure: number];

async function exportTests(shell: Shell, folder: string): Promise<Route[]> {
  const routes: Route[] = [];
  for (const { language, buildFile, test, fillIn, build } of TEST_PROJECTS) {
    const [runs, writes = ""] = inManual(
      `^\\| \`(.+?)\`.*\`(assay export .* --test ${language} .*)\``,
    );
    const path = (file: string) => join(folder, language, file);
    mkdirSync(path("."));
    writeFileSync(path(buildFile[0]), buildFile[1]);
    const buildLines = (await shell(writes)).match(/^ {2}.*\n/gm) ?? [];
    appendFileSync(path(buildFile[0]), buildLines.join(""));
    writeFileSync(path(test), fillIn(readFileSync(path(test), "utf8"), join(folder, "bin/cpp")));
    if (build !== undefined) await shell(`cd ${language} && ${build}`);
    routes.push([`cd ${language} && ${runs}`, TEST_FAILURES[language] as number]);
  }
  return routes;
}

function oracleRoutes(origin: string, folder: string): Route[] {
  const { cases } = JSON.parse(readFileSync(join(folder, "myzab/golden/manifest.json"), "utf8"));
  const changed = listedScenarios(ZAB).find(({ id }) => cases[id]?.previous_sha256);
  if (changed === undefined) throw new Error("recording didn't change any dump");
  const { flags, query } = instantiateScenario(ZAB, changed);
  const dump = `bin/cpp ${flags} --dump > dump.bin`;
  const post = (target: string): Route => [
    `${dump} && curl -sS --fail-with-body --data-binary @dump.bin "$ORACLE/v1/${target}&format=text"`,
    CURL_FAILURE,
  ];
  const parameters = query.map((pair) => pair.join("=")).join("&");
  const routes: Route[] = [
    [printed("assay exam --lab ./myzab"), 1],
    [`${printed("assay exam --lab ./myzab").replace("./", "")} --endpoint "$ORACLE"`, 1],
    [`${dump} && assay verify --lab myzab --scenario ${changed.id} dump.bin`, 1],
    [printed("LAB=.*post_dumps"), 1],
    [printed("LAB=.*go test"), 1],
    post(`labs/myzab/verify?scenario=${changed.id}`),
    post(`labs/myzab/verify?${parameters}`),
    // An inferred scenario never passes, so read the verdict from the report.
    [`${post("verify?fail=0")[0]} > report.txt; cat report.txt; grep -q ^MATCH report.txt`, 1],
  ];
  return routes.map(([command, code]) => [`export ORACLE=${origin}; ${command}`, code]);
}

/** Serves the lab while `work` runs, on a free port because the default one may be taken. */
function withOracle(cwd: string, work: (origin: string) => Promise<void>): Promise<void> {
  return withServer(`${ENVIRONMENT}; exec ${printed("assay serve")} --port 0`, cwd, work);
}

async function examineChange(tally: Tally, change: Change, folder: string): Promise<void> {
  const shell: Shell = async (command, code = 0, output = /^/) => {
    const { status, stdout, stderr } = await run(
      "bash",
      ["-c", `${ENVIRONMENT}; ${command}`],
      folder,
    );
    const log = `${change.name}: ${command} exited with ${status}; expected ${code} and ${output}\n${stdout}${stderr}`;
    tally.check(status === code && output.test(stdout), log);
    return stdout;
  };
  const install = (port: Port, program: string) =>
    copyFileSync(program, join(folder, "bin", port.name));
  const update = async (port: Port) =>
    install(port, await buildChanged(port, change.edits[port.name] as Edit));
  const forgotten = PORTS.find(({ name }) => name === "cpp") as Port;
  for (const name of ["bin", "tmp"]) mkdirSync(join(folder, name));
  for (const file of ["post_dumps.sh", "clients/go/go.mod", "clients/go/oracle_test.go"])
    copyFileSync(join(EXAMPLES, file), join(folder, basename(file)));
  install(forgotten, programOf(forgotten, ZAB.program));
  await Promise.all(PORTS.filter((port) => port !== forgotten).map(update));

  const workflow = readFileSync(join(EXAMPLES, "three_ports.yml"), "utf8");
  for (const step of listActionSteps(workflow)) await shell(step, 1, UNRECORDED);
  await shell(printed("assay export"));
  // Without --update, this fails unless the exported dumps and digests are the unchanged port's.
  await shell("assay record --lab myzab --program bin/cpp");
  const tests = await exportTests(shell, folder);
  // Pass each test once, to check later that Go's test cache doesn't hide the failure.
  for (const [command] of tests) await shell(command);
  if (change.layout)
    writeFileSync(join(folder, change.layout.file), beforeAndAfter(folder, change.layout)[1]);
  await shell(printed("assay record"), 0, /^updated/m);

  const [recordedStep = "", crossStep = ""] = listActionSteps(editWorkflow(workflow));
  await shell(recordedStep, 1, ONLY_CPP_OUTDATED);
  await shell(crossStep, 1, ONLY_CPP_DIFFERS);

  await withOracle(folder, async (origin) => {
    const routes = oracleRoutes(origin, folder);
    for (const [command, failure] of tests) await shell(command, failure, change.testOutput);
    for (const [command, failure] of routes) await shell(command, failure, OUTDATED);
    await update(forgotten);
    for (const [command] of [...tests, ...routes]) await shell(command);
  });
  await shell(recordedStep);
  await shell(crossStep, 0, /cases: rust, go and cpp agree/);

  for (const { edit, altersHash } of change.later ?? []) {
    const apply = async (port: Port) => {
      const { file } = change.edits[port.name] as Edit;
      const changed = edit && (await buildChanged(port, { file, ...edit }));
      install(port, changed ?? programOf(port, ZAB.program));
    };
    await Promise.all(PORTS.filter((port) => port !== forgotten).map(apply));
    if (altersHash) await shell(recordedStep, 1, UNRECORDED);
    await shell(printed("assay record"), 0, altersHash ? /^updated/m : /no hash changed/);
    if (altersHash) await shell(recordedStep, 1, ONLY_CPP_OUTDATED);
    await shell(crossStep, 1, ONLY_CPP_DIFFERS);
    await apply(forgotten);
    await shell(recordedStep);
  }
}

export async function examineChanges({ tally, ports }: DeepRun): Promise<void> {
  // A port that can't be built has already been counted as a failure.
  if ((await ports()).length < PORTS.length) return;
  for (const change of CHANGES) {
    const folder = mkdtempSync(join(tmpdir(), "assay-changed-"));
    const { failed } = tally;
    try {
      await examineChange(tally, change, folder);
      printRow(change.name, [formatScore(Number(tally.failed === failed), 1)]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  }
}
