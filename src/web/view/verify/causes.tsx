import { plural } from "../../../base/text/plural.ts";
import type { Answer, CauseInWords } from "../../../report/diagnosis/dump_answer.ts";
import { ReadRule } from "../parts/read_rule.tsx";
import { RuleText } from "../parts/rule_text.tsx";

const UNKNOWN = "Your program may have several bugs, or one that Assay doesn't know.";

/** Why a dump or a listing is wrong: the likeliest cause, and one folded line for all others. */
export function Causes({
  answer: { heading, causes },
  lab,
  isWorking,
}: {
  answer: Answer;
  lab: string;
  isWorking: boolean;
}) {
  // The replay is of the first finding, so that comes before a hint of the runbook.
  const first = causes.find(({ finding }) => finding !== null) ?? causes[0];
  const others = causes.filter((cause) => cause !== first);
  return (
    <section class="causes" aria-label="Why">
      {first === undefined && !isWorking && heading !== null && <h3>{heading}</h3>}
      {first === undefined && !isWorking && <p>{UNKNOWN}</p>}
      {first !== undefined && <CauseToCheck key={first.title} cause={first} lab={lab} />}
      {others.length > 0 && (
        <details class="other-causes">
          <summary>{heading ?? plural(others.length, "other possible cause")}</summary>
          {others.map((cause) => (
            <CauseToCheck key={cause.title} {...{ cause, lab }} />
          ))}
        </details>
      )}
      {isWorking && <p class="searching">Still searching for the exact cause…</p>}
    </section>
  );
}

/** A cause, what it does, and how to check it. */
export function CauseToCheck({
  cause: { label, title, name, rows, edits = [], finding },
  lab,
}: {
  cause: CauseInWords;
  lab: string;
}) {
  return (
    <div class={`finding ${finding?.certainty ?? "likely"}`}>
      <h3>
        {label !== null && <span class="certainty">{label} </span>}
        {rows.length === 0 ? title : <b>{title}</b>}
      </h3>
      <div class="cause-rows">
        {rows.map(([own, text]) => (
          <p key={text}>
            {own !== "" && (
              <span class="label">
                {own}
                <span class="unseen">:</span>{" "}
              </span>
            )}
            <span>
              <RuleText>{text}</RuleText>
            </span>
          </p>
        ))}
      </div>
      {name !== null && <code class="hint bug-id">{name}</code>}
      {finding !== null && <ReadRule {...{ lab, finding }} />}
      {edits.length > 0 && (
        <details class="read-rule">
          <summary>What Assay changed in its own code to get this</summary>
          {edits.map((text) => (
            <p key={text}>
              <RuleText>{text}</RuleText>
            </p>
          ))}
        </details>
      )}
    </div>
  );
}
