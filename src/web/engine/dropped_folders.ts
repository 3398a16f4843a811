import { plural } from "../../base/text/plural.ts";
import { pairFolders, planFolders } from "../../exam/folders/compare_folders.ts";
import { GUESS_CAVEAT } from "../../exam/folders/folder_messages.ts";
import { judgeFolders } from "../../exam/folders/folder_verdict.ts";
import { describeResult } from "../../report/dump/verdict_text.ts";
import type { Report } from "../../report/schema.ts";
import {
  type ComparerInput,
  contextFor,
  INEXACT,
  PAGE_CONTEXT,
  withLayoutFallback,
} from "./file_comparer.ts";
import type { ComparedFolders, FolderFile, InputFolder, ProgressCallback } from "./protocol.ts";
import { readInputFile } from "./read_file.ts";

interface FoldersInput extends ComparerInput {
  readonly folders: readonly [InputFolder, InputFolder];
}

/** Compares two folders as `assay diff` does. */
export function compareDroppedFolders(
  input: FoldersInput,
  onProgress: ProgressCallback = () => {},
): Promise<ComparedFolders> {
  return withLayoutFallback(input, (usable) => compareFolders(usable, onProgress));
}

async function compareFolders(
  { folders: [a, b], layouts, replacing, ...options }: FoldersInput,
  onProgress: ProgressCallback,
): Promise<ComparedFolders> {
  const listed = ({ files, ...folder }: InputFolder) => ({ ...folder, paths: [...files.keys()] });
  const plan = await planFolders(
    pairFolders(listed(a), listed(b)),
    { ...options, layout: layouts },
    await contextFor(replacing, PAGE_CONTEXT),
  );
  const read = ({ files }: InputFolder, path: string) => {
    const { file, name } = files.get(path) as FolderFile;
    return readInputFile(file, name);
  };
  let started = 0;
  const { verdict, cases, wrong, uncompared, isOnlyGuessed, notes } = await judgeFolders(plan, {
    names: [a.name, b.name],
    showsOneReport: false,
    async compare({ names, comparer }) {
      onProgress(Math.floor((100 * started++) / plan.pairs.length));
      const files = await Promise.all([read(a, names[0]), read(b, names[1])]);
      const fitted = await comparer.withServedLayout(files);
      const { report } = await fitted.compare(...files, undefined, true);
      if (fitted !== comparer && report.verdict === "match") fitted.confirmMatch();
      return report;
    },
    describeError: ({ message }) => message,
  });
  const findings = new Map(wrong.map(({ name, finding }) => [name, finding]));
  const rows = cases.map(({ name, outcome, report, trouble }, i) => {
    const pair = report === null ? undefined : plan.pairs[i];
    return {
      path: name,
      isMatch: outcome === "passed",
      finding: report
        ? describePair(report, name)
        : (findings.get(name) ?? (trouble?.message as string)),
      pair: pair ? { paths: pair.names, selection: pair.selection } : null,
    };
  });
  const differing = wrong.length - uncompared;
  const totals = [
    // Never call the folders the same: Chromium hides their symbolic links from the page.
    verdict === "match"
      ? plural(rows.length, "file matches", "files match")
      : plural(rows.length, "file"),
    ...(isOnlyGuessed ? [`all agree, ${GUESS_CAVEAT}`] : []),
    ...(differing > 0 ? [`${differing} ${differing === 1 ? "differs" : "differ"}`] : []),
    ...(uncompared > 0 ? [`${uncompared} not compared`] : []),
    ...(verdict === "match" && rows.some(({ finding }) => finding !== SAME) ? [INEXACT] : []),
  ];
  const headline = `${a.name} and ${b.name}: ${totals.join(", ")}`;
  const failing = wrong.map(({ name, finding }) => `${name}  ${finding}`);
  const more = failing.length > LISTED_FILES ? [`and ${failing.length - LISTED_FILES} more`] : [];
  const lines = [headline, ...failing.slice(0, LISTED_FILES), ...more, ...notes];
  const selection = { ignore: options.ignore ?? [], only: options.only ?? [] };
  return {
    whole: { verdict, lines, folders: { names: [a.name, b.name], selection } },
    notes,
    lines: [headline, ...failing, ...notes],
    rows: rows.toSorted((one, other) => Number(one.isMatch) - Number(other.isMatch)),
  };
}

/** How many differing files a link names. */
const LISTED_FILES = 20;
const SAME = "the same";

function describePair(report: Report, name: string): string {
  const isEqual = report.verdict === "match" && report.expected.sha256 === report.actual.sha256;
  return isEqual ? SAME : describeResult(report, { actual: name, right: SAME });
}
