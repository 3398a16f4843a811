import type { Answer, CauseInWords, EarlierAnswer } from "../../../report/diagnosis/dump_answer.ts";
import { plural } from "../../../report/words/plural.ts";
import { ReadRule } from "../parts/read_rule.tsx";
import { RuleText } from "../parts/rule_text.tsx";
import { Next } from "./next_step.tsx";

const UNKNOWN = "Your program may have several bugs, or one that Assay doesn't know.";

/** Why a dump or a listing is wrong: one list of causes, each with how to check it. */
export function Causes({
  answer: { heading, causes },
  lab,
  isWorking,
  onChosen,
}: {
  answer: Answer;
  lab: string;
  isWorking: boolean;
  onChosen?(cause: number): void;
}) {
  const found = causes.filter(({ finding }) => finding !== null);
  return (
    <section class="causes" aria-label="Why">
      {heading !== null && (causes.length > 0 || !isWorking) && <h3>{heading}</h3>}
      {causes.length === 0 && !isWorking && <p>{UNKNOWN}</p>}
      <ul class={heading === null ? undefined : "several"}>
        {causes.map((cause) => (
          <CauseToCheck
            key={cause.title}
            {...{ cause, lab }}
            isOpen={cause === found[0]}
            onOpen={
              heading === null || cause.finding === null
                ? null
                : () => onChosen?.(found.indexOf(cause))
            }
          />
        ))}
      </ul>
      {isWorking && <p class="searching">Still searching for the exact cause…</p>}
    </section>
  );
}

/** A cause, what it does, and how to check it. */
export function CauseToCheck({
  cause: { label, title, name, rows, edits = [], finding },
  lab,
  onOpen = null,
  isOpen = false,
}: {
  cause: CauseInWords;
  lab: string;
  /** Set for one of several causes. Only one of them is open at a time. */
  onOpen?: (() => void) | null;
  isOpen?: boolean;
}) {
  const head = (
    <h3>
      {label !== null && <span class="certainty">{label} </span>}
      {rows.length === 0 ? title : <b>{title}</b>}
    </h3>
  );
  const body = (
    <>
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
    </>
  );
  return (
    <li class={`finding ${finding?.certainty ?? "likely"}`}>
      {onOpen ? (
        <details
          name="cause"
          open={isOpen}
          onToggle={({ currentTarget }) => currentTarget.open && onOpen()}
        >
          <summary>{head}</summary>
          {body}
        </details>
      ) : (
        [head, body]
      )}
    </li>
  );
}

/** Says which causes of an earlier dump fit a listing or another dump, and which scenario tells the others apart. */
export function Left({
  answer: { heading, causes, out, hint, next },
  lab,
}: {
  answer: EarlierAnswer;
  lab: string;
}) {
  const named = causes.filter(({ rows }) => rows.length === 0).map(({ title }) => title);
  return (
    <section class="causes causes-left" aria-label="The causes of your earlier dump">
      <p class={causes.length + Number(next !== null) === 0 ? "hint" : undefined}>
        {heading} {named.length > 0 && `Left: ${named.join("; ")}.`}
      </p>
      {named.length < causes.length && (
        <ul>
          {causes.map((cause) => (
            <CauseToCheck key={cause.title} {...{ cause, lab }} />
          ))}
        </ul>
      )}
      {hint !== null && <p>{hint}</p>}
      {out.length > 0 && (
        <details class="hint">
          <summary>
            {plural(out.length, "cause")} {out.length === 1 ? "fits" : "fit"} only part of what you
            dropped
          </summary>
          {out.join("; ")}. Assay tests only some forms of a cause, so your bug may still be a
          similar one.
        </details>
      )}
      {next !== null && <Next action={next} />}
    </section>
  );
}
