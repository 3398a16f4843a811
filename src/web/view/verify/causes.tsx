import { plural } from "../../../base/text/plural.ts";
import { capitalise } from "../../../base/text/sentences.ts";
import {
  causeBlocks,
  describeAmbiguity,
  describeNotFound,
  progressBlock,
} from "../../../report/blocks.ts";
import { type Cause, certaintyLabel } from "../../../report/cause.ts";
import { BEYOND_COURSE } from "../../../report/course/course_messages.ts";
import { CHECK_ERRATA, errataLinkBlock, linkToErrata } from "../../../report/course/errata.ts";
import { stallBlocks } from "../../../report/diagnosis/stall_messages.ts";
import type { ReportSummary } from "../../../report/report_summary.ts";
import { type Block, selectBlocks } from "../../../report/text_parts/block.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import { NewTabLink, withCourseLink } from "../parts/marked_text.tsx";
import { ReadRule } from "../parts/read_rule.tsx";
import { CitingText, RuleText } from "../parts/rule_text.tsx";
import { useRun } from "../parts/session.ts";

/** Shows the likeliest cause of a mismatch, and collapsed lists of other causes. */
export function Causes({
  answer,
  isWorking,
}: {
  answer: Omit<ReportSummary, "divergence" | "rule" | "next">;
  isWorking: boolean;
}) {
  const { lab } = useRun();
  const { causes, isAmbiguous, stall, searchTarget, untried, mayFollowCourse } = answer;
  const doubtful = [...(answer.guesses?.causes ?? []), ...(answer.doubtful ?? [])];
  const first = isAmbiguous ? undefined : causes[0];
  const others = causes.filter((cause) => cause !== first);
  return (
    <section class="causes" aria-label="Why">
      {answer.progress !== undefined && (
        <Blocks blocks={[progressBlock(answer)]} section={answer.progress.section} />
      )}
      {isAmbiguous && <h3>{capitalise(describeAmbiguity({ causes }))}.</h3>}
      {stall !== undefined && <Blocks blocks={stallBlocks(stall)} />}
      {causes.length === 0 && !isWorking && searchTarget !== null && (
        <h3>{capitalise(describeNotFound(searchTarget))}.</h3>
      )}
      {first !== undefined && <CauseCard key={first.id} cause={first} lab={lab} />}
      {others.length > 0 && (
        <details class="other-causes">
          <summary>
            {plural(others.length, isAmbiguous ? "possible cause" : "other possible cause")}
          </summary>
          {others.map((cause) => (
            <CauseCard key={cause.id} label={isAmbiguous ? "could be" : "or"} {...{ cause, lab }} />
          ))}
        </details>
      )}
      {doubtful.length > 0 && (
        <details class="other-causes doubtful">
          <summary>{plural(doubtful.length, "cause")} that may fit by chance</summary>
          {doubtful.map((cause) => (
            <CauseCard key={cause.id} label="also fits" {...{ cause, lab }} />
          ))}
        </details>
      )}
      {mayFollowCourse && !isWorking && <p class="note course">{withCourseLink(BEYOND_COURSE)}</p>}
      {selectBlocks([errataLinkBlock(answer)]).length > 0 && !isWorking && (
        <p class="note course">
          <NewTabLink href={linkToErrata("")}>{CHECK_ERRATA}</NewTabLink>
        </p>
      )}
      {untried !== undefined && !isWorking && <p class="hint">Not tried: {untried}.</p>}
      {isWorking && <p class="searching">Still searching for the exact cause…</p>}
    </section>
  );
}

/** Shows one cause in detail. `lab` is null for files that belong to no lab. */
export function CauseCard({
  cause,
  lab,
  label = certaintyLabel(cause),
}: {
  cause: Cause;
  lab: LabSummary | null;
  label?: string;
}) {
  const { title, bug, certainty, findings, hidesEffects } = cause;
  const [finding] = findings;
  const all = selectBlocks(causeBlocks(cause), true);
  const folded = all.filter((row) => hidesEffects && row.isDetail && row.label !== "evidence");
  const blocks = all.filter((candidate) => !folded.includes(candidate));
  const edits = bug === null ? describeMutations(cause) : [];
  return (
    <div class={`finding ${certainty}`}>
      <h3>
        <span class="certainty">{label} </span>
        {blocks.length === 0 ? title : <b>{title}</b>}
      </h3>{" "}
      {bug !== null && <code class="hint bug-id">{bug}</code>}
      <Blocks blocks={blocks} />
      {folded.length > 0 && (
        <details class="effects">
          <summary>What this bug does</summary>
          <Blocks blocks={folded} />
        </details>
      )}
      {finding !== undefined && lab !== null && <ReadRule lab={lab.id} finding={finding} />}
      {edits.length > 0 && (
        <details class="read-rule">
          <summary>How Assay changed its simulation to reproduce this</summary>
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

/** Shows labelled lines. Where they cite `section` of the specification, it becomes a link. */
function Blocks({ blocks, section }: { blocks: readonly Block[]; section?: string }) {
  return (
    <div class="cause-rows">
      {blocks.map(({ label, lines }) => (
        <p key={lines[0]}>
          <span class="label">
            {capitalise(label)}
            <span class="unseen">:</span>{" "}
          </span>
          <span>
            <CitingText section={section}>{lines.join(" ")}</CitingText>
          </span>
        </p>
      ))}
    </div>
  );
}

const MAX_MUTATIONS = 5;

/** Lists each finding's first mutation before the rest, since a finding's mutations are similar. */
function describeMutations({ findings, explanation }: Cause): string[] {
  return findings
    .flatMap(({ changes }) => [...changes.entries()])
    .sort(([a], [b]) => a - b)
    .filter(([, { of, sentence }]) => of === "simulation" && sentence !== explanation)
    .slice(0, MAX_MUTATIONS)
    .map(([, { sentence }]) => sentence);
}
