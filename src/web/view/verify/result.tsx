import type { ComponentChild } from "preact";
import { hex, hexOffset } from "../../../base/hex.ts";
import { LIMITS } from "../../../base/limits.ts";
import { plural } from "../../../base/text/plural.ts";
import { decodeValue } from "../../../dumps/layout/value.ts";
import { IF_SPECIFICATION } from "../../../report/course/course_messages.ts";
import { isDamagedOnly } from "../../../report/diagnosis/findings.ts";
import { describeTried } from "../../../report/diagnosis/tried_messages.ts";
import { withRebuiltDump } from "../../../report/dump/rebuilt_dump.ts";
import { sentenceOf, wrongFieldIn } from "../../../report/dump/sentence.ts";
import { YOUR_PROGRAM } from "../../../report/dump/unknown_program.ts";
import { describeProvenance } from "../../../report/files/custom_lab.ts";
import { linkedValue } from "../../../report/links/page_link.ts";
import type { LinkedFinding } from "../../../report/links/page_url.ts";
import type { Report } from "../../../report/schema.ts";
import {
  nextStepAfterMatch,
  suggestFullExam,
  suggestRandomRuns,
} from "../../../report/suggested_steps.ts";
import { formatFieldValue } from "../../../report/text_parts/format_value.ts";
import type { Sides, VerifyResult } from "../../engine/protocol.ts";
import { deleteStoredDumps } from "../../engine/stored_dumps.ts";
import {
  fieldAt,
  fieldEnd,
  formatFieldPath,
  leafOf,
  startOf,
} from "../../model/bytes/dump_fields.ts";
import { linesByLabel } from "../../model/report_lines.ts";
import { hasRun } from "../../model/session/verify_inputs.ts";
import { DumpBrowser } from "../bytes/browser.tsx";
import { DownloadButton } from "../parts/copy.tsx";
import { choseRun, useRun, useSession } from "../parts/session.ts";
import { ResultDetails, withLink } from "../parts/share.tsx";
import { NextStep } from "./next_step.tsx";
import { AlignmentNote, RunbookNote, VerdictHeading, Violations } from "./report.tsx";
import { DumpScriptHint, useDumpSet } from "./several_dumps.tsx";
import { ShareDump, useVerdictLink } from "./share_submission.tsx";
import { useShownBytes } from "./shown_bytes.ts";
import { WhyWrong } from "./why_wrong.tsx";

/** Shows the short report: the verdict, runbook row, cause, next step and bytes. */
export function DumpResult({
  verified,
  finding,
  question,
}: {
  verified: VerifyResult;
  /** The first difference, from a link that doesn't contain the dump. */
  finding: LinkedFinding | null;
  /** A prompt to confirm the scenario if it is a guess, otherwise null. */
  question: ComponentChild;
}) {
  const { check, page, dispatch } = useSession();
  const { shown: inSet, open } = useDumpSet();
  const shownBytes = useShownBytes(check, page.at);
  const { report, sides, expected } = verified;
  const { isDiagnosing } = check.ofDump;
  const located = withRebuiltDump(report);
  const wrong = wasDamaged(report) ? null : wrongFieldIn(located);
  const { dump, size, entry, runbook, broken } = linesByLabel(report, false);
  const bytes = !shownBytes.areHidden && (
    <div class="seen">
      <DumpBrowser sides={sides} names={["Expected", "Yours"]} initial={finding?.offset} />
      {report.verdict !== "match" && !wasDamaged(report) && <AlignmentNote report={located} />}
    </div>
  );
  return (
    <>
      {finding !== null && report.verdict === "mismatch" ? (
        <p class="note hint">{describeLinkedFinding(sides, expected, finding)}</p>
      ) : (
        <VerdictHeading verdict={report.verdict}>
          {wrong?.text ?? describeVerdict(report)}{" "}
          {wrong !== null && (
            <span class="place">
              byte {wrong.offset} ({hexOffset(wrong.offset)})
            </span>
          )}
        </VerdictHeading>
      )}
      <div class="note meaning">
        {dump !== undefined && <p class="rebuilt">{dump}</p>}
        {size !== undefined && <p class="sizes">Your dump has {size}.</p>}
        {question}
      </div>
      {report.verdict === "match" ? (
        bytes
      ) : (
        <WhyWrong
          {...check.ofDump}
          {...{ report, bytes }}
          onSubject={(other) => dispatch(choseRun(other))}
          onEvents={inSet?.events ? () => open(inSet, true) : null}
        >
          {entry !== undefined && !isDiagnosing && <p class="note">{entry}</p>}
          {runbook !== undefined && <RunbookNote report={located} line={runbook} />}
          {broken !== undefined && !isDiagnosing && <Violations report={located} />}
        </WhyWrong>
      )}
      <ShareDump {...verified}>
        {shownBytes.areHidden && sides !== null && (
          <button type="button" onClick={shownBytes.show}>
            {report.verdict === "match" ? "Show the bytes" : "Show the expected bytes"}
          </button>
        )}
      </ShareDump>
    </>
  );
}

export function describeVerdict(report: Report): string {
  return wasDamaged(report)
    ? "Your program's dump is correct, but it was changed in transit."
    : sentenceOf(report, { actual: "Your dump", right: "correct" });
}

/** Whether a correct dump was corrupted in transit, making its first difference meaningless. */
function wasDamaged({ verdict, diagnosis }: Report): boolean {
  const first = diagnosis?.findings[0];
  return verdict === "mismatch" && first !== undefined && isDamagedOnly(first);
}

/** For a link without a dump, says whether the link's expected value matches the expected dump. */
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
    : `${differs}. The link's expected value differs too, so the link may be for another version or scenario. ${ask}`;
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
  const bytes = expected.subarray(startOf(fields, field), fieldEnd(fields, field));
  const value = formatFieldValue(leaf.type, decodeValue(leaf, bytes, bytes.length), hex(bytes));
  return (
    formatFieldPath(fields, field) === finding.field && linkedValue(value) === finding.expected
  );
}

/** Shows everything that the short report omits, in a collapsed section. */
export function DumpDetails({ report, run, expected }: VerifyResult) {
  const { lab } = useRun();
  const { check, dispatch } = useSession();
  const { dumps } = useDumpSet();
  const link = useVerdictLink(report);
  const shared = check.ofDump.isDiagnosing ? null : withLink(report, link.url);
  const lacksFlags = !dumps.every(hasRun);
  const passed = dumps.filter(({ isCorrect, hasWrongEvents }) => isCorrect && !hasWrongEvents);
  const isAllCorrect = lab.scenarios.every(({ id }) => passed.some((dump) => dump.scenario === id));
  const forget = () => {
    deleteStoredDumps();
    dispatch({ type: "forgot" });
  };
  const { actual, diagnosis, scenario } = report;
  const name = `${lab.id}-${scenario ?? "scenario"}`;
  const sizeOf = ({ size_bytes: size }: { readonly size_bytes: number | null }) =>
    size === null ? "" : `, ${plural(size, "byte")}`;
  const [short, all] = [linesByLabel(report, false), linesByLabel(report, true)];
  const leftOut = (label: string) => (all[label] === short[label] ? "" : (all[label] ?? ""));
  const facts = [
    ["Run", run],
    ["Entry", leftOut("entry")],
    ["Runbook", leftOut("runbook")],
    [
      "Expected",
      `${report.expected.sha256}${sizeOf(report.expected)}, ${describeProvenance(report)}`,
    ],
    ["Yours", `${actual.sha256}${sizeOf(actual)}`],
    ["Tried", diagnosis === null ? "" : describeTried(diagnosis, false)],
  ] as const;
  const examined = { lab: lab.id, program: YOUR_PROGRAM };
  const afterMatch = lacksFlags
    ? suggestFullExam(
        `${IF_SPECIFICATION}, run the exam that adapts to your program's flags:`,
        examined,
      )
    : ((isAllCorrect ? null : nextStepAfterMatch(report)) ?? suggestRandomRuns(examined));
  const notes = (
    <>
      {report.verdict === "match" && <NextStep next={afterMatch} />}
      {leftOut("broken") !== "" && short["broken"] === undefined && !wasDamaged(report) && (
        <Violations report={withRebuiltDump(report)} />
      )}
      {!isAllCorrect && !lacksFlags && <DumpScriptHint />}
    </>
  );
  return (
    <ResultDetails {...{ report, facts, notes, shared, name }}>
      <DownloadButton name={`${name}-expected.bin`} content={expected}>
        Expected dump
      </DownloadButton>
      {(check.dump?.size ?? 0) > LIMITS.linked_dump_bytes && (
        <button
          type="button"
          title="Your browser stores this dump so that it survives a reload"
          onClick={forget}
        >
          Forget the dump
        </button>
      )}
    </ResultDetails>
  );
}
