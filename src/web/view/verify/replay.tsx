import { capital } from "../../../labs/parts/narration.ts";
import type { AnswerRow } from "../../../report/diagnosis/dump_answer.ts";
import { EMPTY_STATE, fragmentOf } from "../../../report/page_url.ts";
import type { Departure, LabSummary } from "../../engine/protocol.ts";
import { BothSides } from "../explore/both_sides.tsx";
import { Rows } from "./report.tsx";

const linkTo = (moment: AnswerRow[2]) => fragmentOf({ ...EMPTY_STATE, tab: "explore", ...moment });

/** Shows the moment in which a cause acts, beside the right run, and what follows from it. */
export function Replay({
  lab,
  heading,
  departure,
}: {
  lab: LabSummary;
  heading: string;
  departure: Departure;
}) {
  const { parting, chain } = departure;
  if (parting === null) return null;
  const shown = parting.decisive ?? parting;
  const [first, ...rest] = chain.filter(([, , moment]) => moment !== undefined);
  const isLater = !parting.harm?.isHere || parting.harm.tick >= shown.step;
  const rows = rest.map(([label, text, moment]) => {
    const link = (
      <a key={label} href={linkTo(moment)}>
        {label}
      </a>
    );
    return [link, text] as const;
  });
  return (
    <section class="replay" aria-labelledby="replay">
      <div class="bar">
        <h3 id="replay">{heading}</h3>
        <a class="way button primary" href={linkTo(first?.[2])}>
          See both runs in {lab.step_name} {shown.step}
        </a>
      </div>
      <div class="both">
        <p class="moment">
          <b>
            {capital(lab.step_name)} {shown.step}
            {shown.cause !== null && ", in both runs:"}
          </b>{" "}
          {shown.cause}
        </p>
        <BothSides {...{ lab, shown, departure }} />
        {rows.length > 0 && (
          <div class="steps">
            <b>{isLater ? "What follows" : "What else the bug does"}</b>
            <Rows rows={rows} />
          </div>
        )}
      </div>
    </section>
  );
}
