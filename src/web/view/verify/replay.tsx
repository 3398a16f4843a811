import { capitalise } from "../../../base/text/sentences.ts";
import { fragmentOf, type Subject } from "../../../report/links/page_url.ts";
import type { BugComparison } from "../../engine/protocol.ts";
import { BothSides } from "../explore/both_sides.tsx";
import { useRun } from "../parts/session.ts";

/** Shows both runs at the moment a cause takes effect, and links to any invariant violation. */
export function Replay({ comparison }: { comparison: BugComparison }) {
  const { lab, subject } = useRun();
  const { divergence: shown, harm, bug, kind } = comparison;
  if (shown === null) return null;
  const linkTo = (of: Subject, tick: number) =>
    fragmentOf({ tab: "explore", subject: { ...of, after: null }, bug, tick });
  return (
    <section class="replay" aria-labelledby="replay">
      <div class="bar">
        <h3 id="replay">
          {kind === "scenario" ? "Where that run differs" : "What this cause does to the run"}
        </h3>
        <a class="way button primary" href={linkTo(subject, shown.step)}>
          See both runs in {lab.step_name} {shown.step}
        </a>
      </div>
      <div class="both">
        <p class="moment">
          <b>
            {capitalise(lab.step_name)} {shown.step}
            {shown.cause !== null && ", in both runs:"}
          </b>{" "}
          {shown.cause}
        </p>
        <BothSides {...{ lab, shown, comparison }} />
        {harm !== null && (
          <p class="harm">
            <a href={linkTo(harm.subject, harm.tick)}>See it violate an invariant</a>
          </p>
        )}
      </div>
    </section>
  );
}
