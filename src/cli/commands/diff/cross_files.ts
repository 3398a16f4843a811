import {
  baselineOfPeers,
  comparePeers,
  differenceIn,
  namePeers,
} from "../../../exam/cross/compare_peers.ts";
import { crossCase } from "../../../exam/cross/cross_case.ts";
import { groupOutputs } from "../../../exam/cross/group_outputs.ts";
import { caseLines } from "../../../exam/text/case_lines.ts";
import { buildExam } from "../../../exam/verdict/exam_of.ts";
import type { Comparer, NamedFile } from "../../../files/compare/compare.ts";
import { diffCommand } from "../../../files/compare/diff_command.ts";
import type { CompareOptions } from "../../../files/diff/compare_options.ts";
import type { Report } from "../../../report/schema.ts";
import type { CommandLine } from "../../arguments/options.ts";
import { exitCodeOf, notice, UsageError } from "../../arguments/usage.ts";
import { findArtifact } from "../../output/artifact.ts";
import { writeOutputs } from "../../output/exam_output.ts";
import { isFolder, isLong, readFileDump } from "../../system/files.ts";
import { longText } from "../../system/long_files.ts";

/** Implements `assay diff A B C`. `pasted` has the inline byte arguments. Returns the exit code. */
export async function diffSeveral(
  commandLine: CommandLine,
  options: CompareOptions,
  comparer: Comparer,
  pasted: readonly (NamedFile | null)[],
): Promise<number> {
  const words = commandLine.positionals;
  const folder = words.find(isFolder);
  if (folder !== undefined) {
    throw new UsageError(`${folder} is a folder; expected only files, or exactly two folders`);
  }
  const peers = namePeers(
    words.map((word, i) => ({ name: pasted[i]?.name ?? word, word, file: pasted[i] })),
  );
  type Peer = (typeof peers)[number];
  const read = (peer: Peer): NamedFile => {
    // Cache the bytes: a pipe can be read only once.
    peer.file ??= { name: peer.word, bytes: readFileDump(peer.word) };
    return peer.file;
  };
  const reports: Report[] = [];
  const grouping = await groupOutputs(peers, async (a, b) => {
    const isStreamed =
      comparer.takesLongTexts && pasted.length === 0 && (isLong(a.word) || isLong(b.word));
    const comparison = isStreamed
      ? {
          report: await comparer.compareLong(longText(a.word), longText(b.word)),
          is_swapped: false,
        }
      : await comparePeers(comparer, read(a), read(b));
    reports.push(comparison.report);
    return differenceIn(comparison);
  });
  comparer.confirmMatch();
  const held = peers.flatMap(({ name, file }) => (file ? { ...file, name } : []));
  const cross = { ...grouping, ...(await baselineOfPeers(comparer, held)) };
  if (peers.every(({ file }) => file?.bytes.length === 0))
    notice("assay diff: all dumps are empty");

  const { lab, versions } = cross.differences[0]?.report ?? (reports[0] as Report);
  const isPartial = reports.some(
    ({ verdict, expected, actual }) => verdict === "match" && expected.sha256 !== actual.sha256,
  );
  const caveat = reports.find(({ files }) => files?.caveat)?.files?.finding;
  const diffCase = {
    ...crossCase(`${lab}/diff`, diffCommand(words, options, commandLine.assay), cross),
    note: isPartial
      ? (caveat ?? "some files agree except for ignored or tolerated differences")
      : null,
  };
  const artifact = findArtifact("", [cross.differences[0]?.name, ...words]);
  const exam = buildExam({ program: "", lab, suite: "files", versions }, [diffCase], [], {
    artifact,
    files: peers.map(({ name }) => name),
  });
  writeOutputs(
    commandLine,
    exam,
    (paint, isDetailed) => `${caseLines(diffCase, { paint, isDetailed }).join("\n")}\n`,
  );
  return exitCodeOf(exam);
}
