import type { ComponentChild } from "preact";
import { useMemo, useState } from "preact/hooks";
import { decodeValue, hex, hexOffset } from "../../../dump/value.ts";
import { dumpFileLine } from "../../../labs/parts/dumping_line.ts";
import { triedInWords } from "../../../report/diagnosis/diagnosis_text.ts";
import { answerOf, earlierAnswer, type NextAction } from "../../../report/diagnosis/dump_answer.ts";
import {
  type CausesLeft,
  isDamagedOnly,
  narrowed,
  whyOf,
} from "../../../report/diagnosis/dump_causes.ts";
import { linkedValue } from "../../../report/page_link.ts";
import {
  EMPTY_STATE,
  firstOf,
  fragmentOf,
  type LinkedFinding,
  type Subject,
} from "../../../report/page_url.ts";
import type { Report } from "../../../report/schema.ts";
import { sentenceOf, wrongFieldIn } from "../../../report/sentence.ts";
import { unseenInWords } from "../../../report/text.ts";
import { plural } from "../../../report/words/plural.ts";
import { shownValue } from "../../../report/words/shown_value.ts";
import type { Elsewhere } from "../../engine/elsewhere.ts";
import type { LabSummary, Sides, Verified } from "../../engine/protocol.ts";
import { differencesOf } from "../../model/differences.ts";
import { endOf, fieldAt, leafOf, pathOf, startOf } from "../../model/dump_fields.ts";
import { differenceInWords } from "../../model/field_values.ts";
import { DumpBrowser } from "../bytes/browser.tsx";
import { DownloadButton } from "../parts/copy.tsx";
import { Background } from "../parts/share.tsx";
import { Causes, Left } from "./causes.tsx";
import { ENDS_EARLY, openRun } from "./intake.tsx";
import { type Diagnosed, Next, NextStep, Way } from "./next_step.tsx";
import { Alignment, Runbook, ValueTable, Verdict, Violations } from "./report.tsx";
import { AllScenarios } from "./several_dumps.tsx";
import { DUMPS } from "./verification.ts";

/** The answer: right or wrong, the first wrong field, why, and what to do next. */
export function ResultHead({
  verified: { report: given, run, strongest, isImpossible, isCut, outcome, sides, expected },
  subject,
  lab,
  elsewhere,
  finding,
  isDiagnosing,
  question,
  together,
  left,
  onEvents,
  onSubject,
  children,
}: {
  verified: Verified;
  subject: Subject;
  lab: LabSummary;
  elsewhere: readonly Elsewhere[];
  /** The first difference from a link that doesn't hold the dump. */
  finding: LinkedFinding | null;
  isDiagnosing: boolean;
  /** Asks about the scenario if it is a guess; else null. */
  question: ComponentChild;
  together: Diagnosed["together"];
  onEvents(): void;
  /** What this dump says of the causes of an earlier one. */
  left: CausesLeft | null;
  onSubject(subject: Subject): void;
  /** The buttons that share the result. */
  children: ComponentChild;
}) {
  const report = narrowed(given, left);
  // The note about the other dumps goes below this dump's causes.
  const isBelow = report.verdict !== "match" && left !== null && left.passed.length > 0;
  const [chosen, setChosen] = useState(0);
  const isDamaged = wasDamaged(report);
  const wrong = isDamaged ? null : wrongFieldIn(report);
  const name = wrong?.node == null ? null : wrong.field.split(".")[1];
  // Values with names, such as roles, explain themselves.
  const column = lab.scope.columns.find((one) => one.name === name && one.values === undefined);
  const isUnreadable = isImpossible && !whyOf(report).isExplained;
  const isDone = !isDiagnosing && !isUnreadable;
  const answer = answerOf(report, { isImpossible, left, effects: lab.effects });
  const differences = useMemo(() => (sides === null ? [] : differencesOf(sides)), [sides]);
  // The verdict already names a single field.
  const hasTable = report.verdict === "mismatch" && !isDamaged && differences.length > 1;
  // The next step goes into the shorter column.
  const isNextLeft = hasTable && answer.causes.length === 0;
  const isUndecided = !together && elsewhere.length === 0 && answer.causes.length > 1;
  const next = isDone && (
    <NextStep {...{ report, subject, lab, elsewhere, together, onSubject, onEvents }}>
      {isUndecided && <AllScenarios lab={lab} />}
    </NextStep>
  );
  const said = left && earlierAnswer(left, report.verdict, lab.effects);
  // The closest known bug stands above the verdict.
  const earlier = said && (
    <Left answer={left.closest ? { ...said, hint: null } : said} lab={lab.id} />
  );
  // After a match, the open causes of the earlier dump come before any other scenario.
  const more =
    left === null && report.verdict === "match" ? afterMatch({ report, strongest }, lab) : null;
  return (
    <>
      {finding !== null && report.verdict === "mismatch" ? (
        <p class="note hint">{checkedInWords(sides, expected, finding)}</p>
      ) : (
        <Verdict verdict={report.verdict}>
          {wrong?.text ?? verdictInWords(report)}{" "}
          {wrong !== null && (
            <span class="place">
              byte {wrong.offset} ({hexOffset(wrong.offset)})
              {question !== null && `, if this is scenario ${subject.scenario}`}
            </span>
          )}
        </Verdict>
      )}
      <div class="note meaning">
        {(column ?? outcome) !== null && (
          <p>
            {column && (
              <>
                A {lab.scope.row_name}'s <code>{column.name}</code>:{" "}
                {column.description.replace(/^./, (letter) => letter.toLowerCase())}.{" "}
              </>
            )}
            {outcome}
          </p>
        )}
        {isCut && !isDiagnosing && !isImpossible && !whyOf(report).isExplained && (
          <b>{ENDS_EARLY}</b>
        )}
        {question}
      </div>
      {!isBelow && earlier}
      {report.verdict === "match" ? (
        <p class="note">
          {`This is the dump of ${subject.scenario === null ? "your run" : `scenario ${subject.scenario}`}: ${run}. `}
          You ran something else?{" "}
          <button type="button" class="quiet" onClick={openRun}>
            Enter your command
          </button>
        </p>
      ) : (
        <div class="why" aria-busy={isDiagnosing}>
          <div>
            <Causes
              answer={answer}
              lab={lab.id}
              onChosen={setChosen}
              isWorking={isDiagnosing && !isUnreadable}
            />
            <Runbook report={report} />
            {isBelow && earlier}
            {isNextLeft && next}
          </div>
          <div>
            {sides !== null && hasTable && <DifferingFields sides={sides} all={differences} />}
            {!isNextLeft && next}
          </div>
        </div>
      )}
      {report.verdict !== "match" && isDone && (
        <Way {...{ report, subject, lab, elsewhere, chosen }} />
      )}
      {more !== null && (
        <Next action={more} isPrimary={false} other={more.scenario && <AllScenarios lab={lab} />}>
          {more.scenario && (
            <a
              class="button primary"
              href={fragmentOf({
                ...EMPTY_STATE,
                subject: { ...firstOf(lab.id), scenario: more.scenario },
              })}
            >
              Go on with {more.scenario}
            </a>
          )}
        </Next>
      )}
      {children}
    </>
  );
}

/** Rows of the table; the tree below has all fields. */
const SHOWN_FIELDS = 4;

/** The first fields that differ. */
function DifferingFields({ sides, all }: { sides: Sides; all: ReturnType<typeof differencesOf> }) {
  const total = all.length;
  const shown = all.slice(0, SHOWN_FIELDS).map((one) => differenceInWords(one, sides));
  return (
    <ValueTable
      heads={[
        `${total > SHOWN_FIELDS ? `First ${SHOWN_FIELDS} of ` : ""}${total} differing fields`,
        "Expected",
        "Yours",
      ]}
      rows={shown.map((one) => [one.field, one.expected, one.actual])}
    />
  );
}

/** The sentence beside the verdict. */
export function verdictInWords(report: Report): string {
  return wasDamaged(report)
    ? "Your program's dump is right, but it was changed on its way here."
    : sentenceOf(report, { actual: "Your dump", right: "right" });
}

/** Whether a right dump was changed on its way here. Its first difference means nothing then. */
function wasDamaged({ verdict, diagnosis }: Report): boolean {
  const first = diagnosis?.findings[0];
  return verdict === "mismatch" && first !== undefined && isDamagedOnly(first);
}

/** What to run after a match. */
function afterMatch(
  { report, strongest }: Pick<Verified, "report" | "strongest">,
  lab: LabSummary,
): NextAction {
  const exam = `assay exam --lab ${lab.id} --program ./${lab.program} --suite thorough`;
  const next = lab.scenarios.find(({ id }) => id === strongest?.scenario);
  const seen = DUMPS.scenariosOf(lab.id);
  if (lab.scenarios.every(({ id }) => id === report.scenario || seen.includes(id))) {
    const text =
      "Some bugs pass every listed scenario. To look for them, let Assay run your program on random ones.";
    return {
      text,
      command: `assay random --lab ${lab.id} --program ./${lab.program} --count 1000`,
    };
  }
  if (strongest === null || next === undefined) {
    const text =
      "No other scenario is sure to catch a known bug that you may still have. To look for other mistakes, let Assay run your program on a whole suite.";
    return { text, command: exam };
  }
  return {
    text:
      report.unseen?.next?.scenario === next.id
        ? unseenInWords(report)
        : `Run scenario ${next.id} too: it catches ${plural(strongest.sees, "known bug")} that your right dumps so far may let pass.`,
    command: dumpFileLine(next.command),
    scenario: next.id,
    or: { text: "Let Assay run your program on a whole suite.", command: exam },
  };
}

/** Checks a link without its dump: says whether the right dump has the expected value that the link names. */
function checkedInWords(sides: Sides | null, expected: Uint8Array, finding: LinkedFinding): string {
  const ask = "Drop the dump to see its bytes.";
  const differs = "The hash in the link is not that of the right dump";
  if (sides === null) return `${differs}. ${ask}`;
  return isThere(sides, expected, finding)
    ? `${differs}. The expected value in the link is right. ${ask}`
    : `${differs}, but the right dump has another value in this field: the link may be for another version or scenario. ${ask}`;
}

function isThere({ fields }: Sides, expected: Uint8Array, finding: LinkedFinding): boolean {
  const { offset } = finding;
  const field = fieldAt(fields, offset);
  // The right dump has no field after its end.
  if (field === null) return offset === expected.length;
  const leaf = leafOf(fields, field);
  const bytes = expected.subarray(startOf(fields, field), endOf(fields, field));
  const value = shownValue(leaf.type, decodeValue(leaf, bytes, bytes.length), hex(bytes));
  return pathOf(fields, field) === finding.field && linkedValue(value) === finding.expected;
}

/** The bytes, with everything else that is known below them, folded. */
export function ResultBody({
  verified: { report, sides, expected },
  at,
  isFolded,
  finding,
  complete,
  onSelect,
  onForget,
}: {
  verified: Verified;
  at: string | null;
  /** Whether to hide the bytes, because the dump is right or a picture explains it. */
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
    ["Tried", diagnosis === null ? "" : triedInWords(diagnosis, false)],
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
      <Background {...{ report, facts, complete, name }}>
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
      </Background>
    </>
  );
}
