/** Follows docs/changed_specification.md with the real ports: two are changed, and the third is forgotten. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { shellWord } from "../../src/base/text/shell_word.ts";
import { serveLabFolders } from "../../src/cli/lab_folder/open_folder.ts";
import { ROOT, startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { findLab } from "../../src/labs/index.ts";
import { buildPlanted } from "../support/planted_builds.ts";
import { type Edit, run } from "./broken_ports.ts";
import { runJob } from "./curl_job.ts";
import type { DeepRun } from "./deep_part.ts";
import { folderOf, PORTS, type Port, programOf } from "./ports.ts";
import { formatScore, printRow } from "./table.ts";
import type { Tally } from "./tally.ts";

const ZAB = findLab("zab");
const OWN_LAB = { id: "myzab" };

interface Change {
  readonly name: string;
  readonly suite: string;
  /** The source edits, keyed by port name. */
  readonly edits: Readonly<Record<string, Edit>>;
  readonly layout?: Edit;
  readonly forgotten: string;
  /** The expected output for the forgotten port, from `--cross` and from the team's own oracle. */
  readonly crossOutput: RegExp;
  readonly oracleOutput: RegExp;
}

const insertion = (file: string, from: string, added: string): Edit => ({
  file,
  from,
  to: added + from,
});
const longerTimer = (file: string): Edit => ({ file, from: " = 150", to: " = 400" });

const CHANGES: readonly Change[] = [
  {
    name: "a new field",
    suite: "published",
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
    layout: insertion("layout.ksy", "- id: last_zxid\n", "- {id: weight, type: u4}\n      "),
    forgotten: "cpp",
    crossOutput: /rust and go agree; cpp differs at 0x19: 4 bytes are missing/,
    oracleOutput: /nodes\[0?\]\.weight/,
  },
  {
    name: "a timer",
    // A longer timeout changes no published scenario.
    suite: "catalogue",
    edits: {
      rust: longerTimer("src/zab/node.rs"),
      go: longerTimer("internal/zab/node.go"),
      cpp: longerTimer("src/zab/node.cpp"),
    },
    forgotten: "rust",
    crossOutput: /go and cpp agree; rust differs/,
    oracleOutput: /^ +hint /m,
  },
];

/** A file's text before and after an edit. */
function beforeAndAfter(folder: string, { file, from, to }: Edit): [string, string] {
  const text = readFileSync(join(folder, file), "utf8");
  if (text.split(from).length !== 2) throw new Error(`${file} must have ${from} exactly once`);
  return [text, text.replace(from, to)];
}

/** Builds like a planted bug, because those builds are quick and cached. The patch replaces the whole file. */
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

async function examineChange(tally: Tally, change: Change, folder: string): Promise<void> {
  const check = (what: string, isCorrect: boolean, log: string) =>
    tally.check(isCorrect, `${change.name}: ${what}\n${log}`);
  const assay = async (words: readonly string[], code = 0, pattern = /./) => {
    const { status, stdout, stderr } = await run(
      process.execPath,
      [join(ROOT, "src/cli/start.js"), ...words],
      ROOT,
    );
    check(`assay ${words.join(" ")}`, status === code && pattern.test(stdout), stdout + stderr);
  };
  const option = (program: string) => `--program=${shellWord(program)}`;
  const names = PORTS.map(({ name }) => name);
  const updated = await Promise.all(
    PORTS.map((port) => buildChanged(port, change.edits[port.name] as Edit)),
  );
  const forgotten = names.indexOf(change.forgotten);
  const old = programOf(PORTS[forgotten] as Port, ZAB.program);

  const suite = ["--lab=zab", `--suite=${change.suite}`];
  const cross = ["exam", "--cross", ...suite, `--names=${names}`];
  await assay([...cross, ...updated.with(forgotten, old).map(option)], 1, change.crossOutput);
  await assay([...cross, ...updated.map(option)], 0, /differs from the/);

  const lab = join(folder, OWN_LAB.id);
  await assay(["export", ...suite, lab]);
  const record = ["record", `--lab=${lab}`];
  // Without --update, this fails unless the exported dumps and digests are the unchanged port's.
  await assay([...record, option(old)]);
  if (change.layout)
    writeFileSync(join(lab, change.layout.file), beforeAndAfter(lab, change.layout)[1]);
  await assay([...record, option(updated[0] as string), "--update=*"], 0, /^updated/m);

  const oracle = await startOracle({ labs: await serveLabFolders([lab]) });
  try {
    for (const program of [...updated, old]) {
      const { code, log } = await runJob(
        oracle.url,
        OWN_LAB,
        dirname(program),
        `./${basename(program)}`,
        "",
      );
      const isCorrect = program === old ? code === 1 && change.oracleOutput.test(log) : code === 0;
      check(`the curl job with ${program}`, isCorrect, log);
    }
  } finally {
    await oracle.stop();
  }
}

export async function examineChanges({ tally, ports }: DeepRun): Promise<void> {
  // A port that can't be built has been counted as a failure.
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
