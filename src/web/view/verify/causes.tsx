import { bugOf, sureness } from "../../../report/diagnosis/diagnosis_text.ts";
import { isOnlyHint, NOTHING_FITS, USUALLY } from "../../../report/diagnosis/field_hint.ts";
import type { Report } from "../../../report/schema.ts";
import { plural } from "../../../report/words/plural.ts";
import { type DumpCause, severalInWords, whyOf } from "../../model/dump_causes.ts";
import { ReadRule } from "../parts/read_rule.tsx";
import { RuleText } from "../parts/rule_text.tsx";

/** Why the dump is wrong: one list of causes, each with how to check it. */
export function Causes({ report, isWorking }: { report: Report; isWorking: boolean }) {
  const { causes, isExplained, isOnly, hint } = whyOf(report);
  const isCause = hint !== null && !isOnlyHint(hint);
  const isFound = causes.length > 0 || isCause;
  const isOneOfSeveral = isExplained && causes.length > 1;
  const known = causes.filter(({ finding }) => finding.bug !== null);
  // Known bugs are common mistakes, so other causes are folded behind them.
  const shown = isOneOfSeveral && known.length > 0 ? known : causes;
  const folded = causes.filter((cause) => !shown.includes(cause));
  const itemOf = (cause: DumpCause) => (
    <CauseToCheck
      key={cause.title}
      {...{ cause, isOnly, isOneOfSeveral }}
      lab={report.lab}
      program={report.reproduce.program}
    />
  );
  return (
    <section class="causes" aria-label="Why">
      {isOneOfSeveral && (
        <p class="told">
          <b>{severalInWords(causes)}.</b>{" "}
          {folded.length > 0 ? "Check the common mistakes first:" : "Check each:"}
        </p>
      )}
      {!isFound && !isWorking && <h3>{NOTHING_FITS}</h3>}
      <ul>
        {isCause && (
          <li class="finding likely">
            <h3>
              <span class="certainty">likely</span> {hint.text}
            </h3>
          </li>
        )}
        {shown.map(itemOf)}
      </ul>
      {folded.length > 0 && (
        <details class="other-causes">
          <summary>{plural(folded.length, "other cause")}</summary>
          <ul>{folded.map(itemOf)}</ul>
        </details>
      )}
      {isWorking && <p class="searching">Still searching for the exact cause…</p>}
      {hint !== null && !isCause && (
        <p class="hint">
          {USUALLY} {hint.text}
        </p>
      )}
    </section>
  );
}

/** A number that contradicts the rest of its dump. No run gives that, whatever its parameters. */
export function Impossible({
  field,
  expected_value,
  actual_value,
}: NonNullable<Report["first_divergence"]>) {
  return (
    <section class="causes finding reproduces" aria-label="Why">
      <h3>
        <b>This {field} is impossible.</b>
      </h3>
      <p>
        With {actual_value}, the dump can't be read. With {expected_value}, it can.
      </p>
      <p>
        <b>Check:</b> the line of your program that writes {field}, and whether the file was changed
        afterwards.
      </p>
    </section>
  );
}

/** A cause, what it does, and how to check it. */
export function CauseToCheck({
  cause: { title, finding, example },
  lab,
  program = "",
  isOnly,
  isOneOfSeveral = false,
}: {
  cause: DumpCause;
  lab: string;
  /** The command that writes the dump, for causes that are in it. */
  program?: string;
  isOnly: boolean;
  isOneOfSeveral?: boolean;
}) {
  const { certainty, bug, explanation, evidence, fix } = finding;
  const name = bugOf(finding);
  const label = isOneOfSeveral ? bug !== null && "known bug" : sureness(finding, isOnly);
  return (
    <li class={`finding ${certainty}`}>
      <h3>
        {label !== false && <span class="certainty">{label} </span>}
        <b>{isOneOfSeveral ? title : `${title}.`}</b>
        {name !== null && <code> {name}</code>}
      </h3>
      {(!isOneOfSeveral || bug !== null) && (
        <p>
          {explanation} {!isOneOfSeveral && <span class="hint">Evidence: {evidence}.</span>}
        </p>
      )}
      {isOneOfSeveral && example !== null && (
        <p>
          For example, {/* Code stands between backticks. */}
          {example.split("`").map((part, i) => (i % 2 === 0 ? part : <code key={i}>{part}</code>))}.
        </p>
      )}
      <div class="check-by">
        <p>
          {bug !== null && <b>{isOnly ? "Fix" : "Check"}: </b>}
          <RuleText>{fix.replace("PROGRAM --dump > dump.bin", program)}</RuleText>
        </p>
        <ReadRule {...{ lab, finding }} />
      </div>
    </li>
  );
}
