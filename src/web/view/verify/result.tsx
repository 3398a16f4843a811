import type { ComponentChild } from "preact";
import { hex, hexOffset } from "../../../base/hex.ts";
import { plural } from "../../../base/text/plural.ts";
import { decodeValue } from "../../../dumps/layout/value.ts";
import { IF_SPECIFICATION } from "../../../report/course/course_words.ts";
import { describeLaterEntry } from "../../../report/diagnosis/entry_words.ts";
import { isDamagedOnly } from "../../../report/diagnosis/findings.ts";
import { describeTried } from "../../../report/diagnosis/tried_words.ts";
import {
  nextStepAfterMatch,
  suggestFullExam,
  suggestRandomRuns,
} from "../../../report/next_step.ts";
import { linkedValue } from "../../../report/page_link.ts";
import type { LinkedFinding, Subject } from "../../../report/page_url.ts";
import { isExplained, summarizeReport } from "../../../report/report_summary.ts";
import type { Report } from "../../../report/schema.ts";
import { sentenceOf, wrongFieldIn } from "../../../report/sentence.ts";
import { shownValue } from "../../../report/words/shown_value.ts";
import type { OtherMatch } from "../../engine/other_matches.ts";
import type { LabSummary, Sides, VerifyResult } from "../../engine/protocol.ts";
import { endOf, fieldAt, leafOf, pathOf, startOf } from "../../model/dump_fields.ts";
import { DumpBrowser } from "../bytes/browser.tsx";
import { DownloadButton } from "../parts/copy.tsx";
import { ResultDetails } from "../parts/share.tsx";
import { NextStep } from "./next_step.tsx";
import { Alignment, Runbook, Verdict, Violations } from "./report.tsx";
import { WhyWrong } from "./why_wrong.tsx";

/** The top of a result: the verdict, the first wrong field, its cause, and what to do next. */
export function ResultHead({
  verified: { report, run, sides, expected },
  subject,
  lab,
  otherMatches,
  finding,
  isDiagnosing,
  question,
  dumpSetNote,
  isAllCorrect,
  lacksFlags,
  onEvents,
  onSubject,
  children,
}: {
  verified: VerifyResult;
  subject: Subject;
  lab: LabSummary;
  otherMatches: readonly OtherMatch[];
  /** The first difference from a link that doesn't hold the dump. */
  finding: LinkedFinding | null;
  isDiagnosing: boolean;
  /** Asks about the scenario if it is a guess; else null. */
  question: ComponentChild;
  /** Opens the event log that came with the dump; null if none did. */
  onEvents: (() => void) | null;
  /** A sentence on whether the causes also explain the other submitted dumps. */
  dumpSetNote: string | null;
  /** Whether dumps of all listed scenarios were submitted, and all are correct. */
  isAllCorrect: boolean;
  /** Whether the program seems to lack flags, which the next scenario may need. */
  lacksFlags: boolean;
  onSubject(subject: Subject): void;
  /** The buttons that share the result. */
  children: ComponentChild;
}) {
  const wrong = wasDamaged(report) ? null : wrongFieldIn(report);
  const isUnexplained = !isDiagnosing && !isExplained(summarizeReport(report));
  const entry = isUnexplained ? describeLaterEntry(report) : null;
  const examined = { lab: lab.id, program: `./${lab.program}` };
  const afterMatch = lacksFlags
    ? suggestFullExam(
        `${IF_SPECIFICATION}, run the exam that adapts to your program's flags:`,
        examined,
      )
    : ((isAllCorrect ? null : nextStepAfterMatch(report)) ?? suggestRandomRuns(examined));
  return (
    <>
      {finding !== null && report.verdict === "mismatch" ? (
        <p class="note hint">{describeLinkedFinding(sides, expected, finding)}</p>
      ) : (
        <Verdict verdict={report.verdict}>
          {wrong?.text ?? describeVerdict(report)}{" "}
          {wrong !== null && (
            <span class="place">
              byte {wrong.offset} ({hexOffset(wrong.offset)})
            </span>
          )}
        </Verdict>
      )}
      <div class="note meaning">{question}</div>
      {report.verdict === "match" ? (
        <>
          <p class="note">
            This is the dump of{" "}
            {subject.scenario === null ? "your run" : `scenario ${subject.scenario}`}: {run}.
          </p>
          <NextStep next={afterMatch} lab={lab} />
        </>
      ) : (
        <WhyWrong
          {...{
            report,
            subject,
            lab,
            otherMatches,
            isDiagnosing,
            dumpSetNote,
            onSubject,
            onEvents,
          }}
        >
          {entry !== null && <p class="note">{entry}</p>}
          <Runbook report={report} />
        </WhyWrong>
      )}
      {children}
    </>
  );
}

/** The sentence beside the verdict. */
export function describeVerdict(report: Report): string {
  return wasDamaged(report)
    ? "Your program's dump is correct, but it was changed on its way here."
    : sentenceOf(report, { actual: "Your dump", right: "correct" });
}

/** Whether a correct dump was corrupted in transport. Its first difference means nothing then. */
function wasDamaged({ verdict, diagnosis }: Report): boolean {
  const first = diagnosis?.findings[0];
  return verdict === "mismatch" && first !== undefined && isDamagedOnly(first);
}

/** For a link without its dump: says whether the expected dump really has the value that the link calls expected. */
function describeLinkedFinding(
  sides: Sides | null,
  expected: Uint8Array,
  finding: LinkedFinding,
): string {
  const ask = "Drop the dump to see its bytes.";
  const differs = "The link's hash doesn't match the expected dump";
  if (sides === null) return `${differs}. ${ask}`;
  return matchesExpectedDump(sides, expected, finding)
    ? `${differs}. The expected value in the link is correct. ${ask}`
    : `${differs}, but the expected dump has another value in this field: the link may be for another version or scenario. ${ask}`;
}

function matchesExpectedDump(
  { fields }: Sides,
  expected: Uint8Array,
  finding: LinkedFinding,
): boolean {
  const { offset } = finding;
  const field = fieldAt(fields, offset);
  // Only extra bytes at the very end belong to no field.
  if (field === null) return offset === expected.length;
  const leaf = leafOf(fields, field);
  const bytes = expected.subarray(startOf(fields, field), endOf(fields, field));
  const value = shownValue(leaf.type, decodeValue(leaf, bytes, bytes.length), hex(bytes));
  return pathOf(fields, field) === finding.field && linkedValue(value) === finding.expected;
}

/** The dump browser, with further details collapsed below it. */
export function ResultBody({
  verified: { report, sides, expected },
  at,
  isFolded,
  finding,
  complete,
  onSelect,
  onForget,
}: {
  verified: VerifyResult;
  at: string | null;
  /** Whether to hide the bytes, because the dump is correct. */
  isFolded: boolean;
  finding: LinkedFinding | null;
  /** The report after the search for causes. */
  complete: () => Promise<Report>;
  onSelect(at: string): void;
  /** Deletes the dump from the browser's storage; null if it isn't there. */
  onForget: (() => void) | null;
}) {
  const { actual, provenance, diagnosis, lab, scenario } = report;
  const name = `${lab}-${scenario ?? "scenario"}`;
  const sizeOf = ({ size_bytes: size }: { readonly size_bytes: number | null }) =>
    size === null ? "" : `, ${plural(size, "byte")}`;
  const facts = [
    ["Expected", `${report.expected.sha256}${sizeOf(report.expected)}, ${provenance}`],
    ["Yours", `${actual.sha256}${sizeOf(actual)}`],
    ["Tried", diagnosis === null ? "" : describeTried(diagnosis, false)],
  ] as const;
  return (
    <>
      {sides === null ? (
        <p class="hint">These dumps are too large to be shown byte by byte.</p>
      ) : (
        !isFolded && (
          <DumpBrowser
            sides={sides}
            names={["Expected", "Yours"]}
            at={at ?? (finding === null ? null : String(finding.offset))}
            onSelect={onSelect}
          />
        )
      )}
      {report.verdict !== "match" && !wasDamaged(report) && (
        <div class="evidence">
          <Violations report={report} />
          <Alignment report={report} />
        </div>
      )}
      <ResultDetails {...{ report, facts, complete, name }}>
        <DownloadButton name={`${name}-expected.bin`} content={expected}>
          Expected dump
        </DownloadButton>
        {onForget !== null && (
          <button
            type="button"
            title="The browser keeps this dump on your machine, so that it is still here when you reload the page"
            onClick={onForget}
          >
            Forget the dump
          </button>
        )}
      </ResultDetails>
    </>
  );
}
