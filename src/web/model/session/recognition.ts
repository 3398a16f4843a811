import {
  defaultSubject,
  type GuessedScenario,
  isSameRun,
  type Subject,
} from "../../../report/links/page_url.ts";
import type { RecognisedSubject } from "../../engine/protocol.ts";
import { type CallEngine, type Job, jobKey } from "./jobs.ts";
import {
  customLabOf,
  customLabsFor,
  firstLab,
  inServedLab,
  isBuiltIn,
  type LikelyRun,
  type Site,
} from "./site.ts";
import type { SubmittedFile } from "./verify_inputs.ts";

export interface RecognisedRun {
  readonly subject: Subject;
  readonly guess: GuessedScenario | null;
  /** The details of a match with a built-in lab; `unknown` if there is no such match. */
  readonly recognised: RecognisedSubject | "unknown";
  /** The run that the file is named after, if its content points to another one. */
  readonly named?: Subject | undefined;
}

/** A dump that belongs to no lab. Compare takes it, and waits for the expected file. */
export interface Unrecognised {
  readonly type: "unrecognised";
  readonly file: SubmittedFile;
}

/** Finds the run that wrote a file or a hash. */
export function recognitionJob(
  submitted: SubmittedFile | string,
  likely: LikelyRun | null,
  site: Site,
): Job<RecognisedRun | null, Unrecognised> {
  const isHash = typeof submitted === "string";
  return {
    key: jobKey("recognise", isHash ? submitted : submitted.id, likely),
    run: (engine) => recognise(submitted, likely, site, engine),
    toEvent: (run) => (run === null && !isHash ? { type: "unrecognised", file: submitted } : null),
  };
}

/** Tries the custom labs, then the built-in ones, then the custom lab that the user had selected. */
async function recognise(
  submitted: SubmittedFile | string,
  likely: LikelyRun | null,
  site: Site,
  engine: CallEngine,
): Promise<RecognisedRun | null> {
  const found = (subject: Subject, recognised: RecognisedSubject | null = null): RecognisedRun => ({
    subject,
    guess:
      subject.scenario === null ? null : { id: subject.scenario, others: recognised?.others ?? [] },
    recognised: recognised ?? "unknown",
    named: recognised?.named,
  });
  const certain = (subject: Subject): RecognisedRun => ({ ...found(subject), guess: null });
  const selected = customLabOf(site, likely);
  const onlyCase = selected?.total === 1 ? (selected.scenarios[0]?.id ?? null) : null;
  const inSelected = selected && certain(defaultSubject(selected.id, onlyCase));
  const labs = customLabsFor(site, likely);
  const inCustom = { labs, selected: selected?.id, submission: submitted };
  const custom = labs.length > 0 ? await engine("recognise_served", inCustom) : null;
  if (custom && inSelected && isSameRun(custom.subject, inSelected.subject)) return inSelected;
  if (custom?.isNamed) return certain(custom.subject);
  if (custom) return { ...found(custom.subject), named: custom.named };

  const input = builtInInput(submitted);
  const recognised = await engine("recognise", input);
  const subject = recognised && inServedLab(site, recognised.subject);
  if (likely?.isLabStated && subject !== null && subject.lab !== likely.lab)
    return inSelected ?? certain(defaultSubject(likely.lab));
  if (subject !== null) return found(subject, recognised);

  if (inSelected !== undefined) return inSelected;
  // The user can still say which run wrote a hash, digests or an event log.
  if (input.dump !== null) return null;
  const lab = likely && isBuiltIn(site, likely) ? likely.lab : firstLab(site);
  return found(inServedLab(site, defaultSubject(lab)));
}

function builtInInput(submitted: SubmittedFile | string) {
  const none = { dump: null, sha256: null, runLog: null };
  if (typeof submitted === "string") return { ...none, sha256: submitted };
  const { appearance, bytes, name } = submitted;
  if (appearance.kind === "hash") return { ...none, name, sha256: appearance.sha256 };
  if (appearance.kind === "dump") return { ...none, name, dump: bytes };
  return { ...none, name, runLog: { of: appearance.of, runLog: bytes } };
}
