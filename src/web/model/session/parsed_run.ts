import { defaultSubject } from "../../../report/links/page_url.ts";
import { labOfCommand } from "../run_command.ts";
import { type ParsedDraft, parseDraft, type RunDraft } from "../run_draft.ts";
import { jobKey, labJob, type Need } from "./jobs.ts";
import { customLabOf, type Site } from "./site.ts";
import type { SessionRun } from "./verify_inputs.ts";

/** Finds the subject of the session's run. That `isPending` while its lab is loading. */
export function parseRun(
  run: SessionRun | null,
  site: Site,
  need: Need,
): ParsedDraft & { readonly isPending?: boolean } {
  if (run === null) return {};
  if (!("draft" in run)) return { subject: run.subject };
  const { draft } = run;
  const customLab = customLabOf(site, defaultSubject(draft.lab));
  if (customLab !== undefined) {
    const { result, error, isPending } = need({
      key: jobKey("case of flags", draft),
      run: async (engine) =>
        (await import("./readers.ts")).readFlags(draft.flags, customLab, site, engine),
    });
    return result ?? { error, isPending };
  }
  const {
    result: lab,
    error,
    isPending,
  } = need(labJob({ ...draft.selected, lab: labOfDraft(draft, site) }, draft.flags));
  return lab === null ? { error, isPending } : parseDraft(draft, lab);
}

/** The id of the selected lab, unless the typed command runs another built-in lab's program. */
export function labOfDraft({ lab, flags }: RunDraft, site: Site): string {
  const isCustom = customLabOf(site, defaultSubject(lab)) !== undefined;
  return isCustom ? lab : (labOfCommand(flags, site.labs)?.id ?? lab);
}
