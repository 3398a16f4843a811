import { defaultSubject, namesRun, type Tab } from "../../../report/links/page_url.ts";
import { readPaste } from "../paste/read_paste.ts";
import { chooseLabForText } from "../run_command.ts";
import type { SubmissionCheck } from "./check.ts";
import type { IntakeEvent } from "./intake.ts";
import type { Need } from "./jobs.ts";
import { labOfDraft, parseRun } from "./parsed_run.ts";
import { isBuiltIn, type Site } from "./site.ts";
import {
  type IntakeContext,
  isLasting,
  type SessionRun,
  type TypedText,
  type VerifyInputs,
} from "./verify_inputs.ts";

interface PageInputs extends VerifyInputs {
  readonly site: Site;
  readonly page: { readonly tab: Tab };
  readonly typed: TypedText;
  readonly intake: IntakeEvent | null;
}

/** Describes the page for reading a drop or paste. Returns null until the run has been parsed. */
export function deriveContext(
  session: PageInputs,
  { open }: SubmissionCheck,
  isHome: boolean,
  need: Need,
): IntakeContext | null {
  const { site, run, submission, typed, intake } = session;
  if (intake?.type === "dropped" && intake.subject !== undefined) {
    const { subject } = intake;
    return { kept: subject && { subject, chooser: "user" }, chosen: subject, likely: subject };
  }
  const kept = isHome ? runOfHomePage(session) : keptRunOf(session);
  const { subject: chosen = null, isPending } = parseRun(kept, site, need);
  if (isPending) return null;
  const lab = kept && "draft" in kept ? labOfDraft(kept.draft, site) : typed.lab;
  const isLabStated =
    kept !== null || (run ? isLasting(run) : submission?.likely?.isLabStated === true);
  // A guess must not sway the next file's verdict. Pasted flags do mean the lab on screen.
  const isAsAtHome = !isLabStated && (isHome || intake?.type === "dropped");
  const likely = isAsAtHome
    ? defaultSubject(lab)
    : { ...(open ?? defaultSubject(lab)), isLabStated };
  return { kept, chosen, likely };
}

/** The run that a new submission keeps; null if it has to be recognised. */
export function keptRunOf({ site, page, run }: PageInputs): SessionRun | null {
  if (run === null || !isLasting(run)) return null;
  if ("draft" in run || namesRun(run.subject)) return run;
  // For a built-in lab without a run, Verify shows the first scenario as selected.
  return page.tab === "verify" && isBuiltIn(site, run.subject) ? run : null;
}

/** Flags in the home page's box become the run, unless the box's text is what is being read. */
function runOfHomePage({ site, typed, intake }: PageInputs): SessionRun | null {
  const isArriving = intake?.type === "dropped" || (intake?.type === "pasted" && !intake.action);
  const labs = [...site.served, ...site.labs];
  const selected = labs.find(({ id }) => id === typed.lab);
  const flags = typed.text;
  if (!isArriving || !selected || !flags.trim() || readPaste(flags, labs).kind !== "flags")
    return null;
  const lab = chooseLabForText(flags, selected, labs).id;
  return { chooser: "user", draft: { lab, selected: null, flags } };
}
