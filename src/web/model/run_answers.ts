import { defaultSubject, type Subject } from "../../report/links/page_url.ts";
import { parameterOptions } from "../../report/text_parts/local_commands.ts";
import type { LabSummary, RecognisedSubject } from "../engine/protocol.ts";
import { expandRun, scenarioNamed } from "./named_scenario.ts";

/** A run that the user can confirm with one click. */
export interface RunAnswer {
  readonly label: string;
  readonly subject: Subject;
  /** The run's command; absent unless the run is in the open built-in lab. */
  readonly command?: string | undefined;
}

/** The form lists every scenario, so only the likeliest ones get a button. */
const MAX_GUESSES = 3;

/** Lists the answers to the question which run wrote a submission that was recognised in `lab`. */
export function listAnswers(recognised: RecognisedSubject, lab: LabSummary): RunAnswer[] {
  const { subject: closest, named, healed, others = [] } = recognised;
  const answerOf = (subject: Subject): RunAnswer => {
    const isInLab = subject.lab === lab.id;
    const command = isInLab ? scenarioNamed(lab, subject.scenario)?.command : undefined;
    const label = `Check as ${isInLab ? "scenario" : subject.lab} ${subject.scenario}`;
    return { label, subject, command };
  };
  const byName = named ? [answerOf(named)] : [];
  if (closest.scenario === null) return byName;
  if (healed === undefined) {
    const guesses = [closest.scenario, ...others]
      .slice(0, MAX_GUESSES)
      .map((id) => answerOf(defaultSubject(lab.id, id)));
    return [...byName, ...guesses.filter(({ label }) => label !== byName[0]?.label)];
  }
  const final = answerOf(closest);
  const { parameters } = expandRun(lab, { ...closest, parameters: healed.parameters });
  const stopped = {
    label: `${final.label} when ${healed.procedure} returns`,
    subject: { ...defaultSubject(lab.id), parameters },
    command: `${final.command} ${parameterOptions(Object.entries(healed.parameters))}`,
  };
  return [...byName, stopped, { ...final, label: "Check the final state" }];
}
