import { usualLabId } from "../../../labs/usual_names.ts";
import type { LabPreview, ServedPreview } from "../../../report/links/lab_previews.ts";
import { type PageState, parseFragment, type Subject } from "../../../report/links/page_url.ts";

/** What the oracle offers. It doesn't change while the page is open. */
export interface Site {
  readonly labs: readonly LabPreview[];
  readonly served: readonly ServedPreview[];
  /** The oracle's URL, for commands and links in reports; null on localhost. */
  readonly origin: string | null;
}

/** The id of the lab that the home page selects at first. */
export function firstLab({ labs, served }: Site): string {
  return (served[0] ?? labs.find(({ example }) => example !== null) ?? labs[0])?.id ?? "";
}

/** Parses a URL fragment, and converts the name of a built-in lab to its id. */
export function parsePage({ labs, served }: Site, fragment: string): PageState {
  const { subject, ...page } = parseFragment(fragment);
  return {
    ...page,
    subject: subject && { ...subject, lab: usualLabId(labs, subject.lab, served) },
  };
}

export function isBuiltIn({ labs }: Site, run: Subject | null): boolean {
  return labs.some(({ id }) => id === run?.lab);
}

export function customLabOf({ served }: Site, run: Subject | null): ServedPreview | undefined {
  return served.find(({ id }) => id === run?.lab);
}

/** The run or lab that is on screen. */
export interface LikelyRun extends Subject {
  /** Whether the user chose the lab, so that no other is recognised. Absent on the home page. */
  readonly isLabStated?: boolean;
}

/** The ids of the custom labs in which a submission may be recognised. */
export function customLabsFor({ served }: Site, likely: LikelyRun | null): string[] {
  return served.map(({ id }) => id).filter((id) => !likely?.isLabStated || id === likely.lab);
}

/** Whether the run is of a custom lab that has nothing in common with the built-in labs. */
export function hasOwnFormat(site: Site, run: Subject | null): boolean {
  return customLabOf(site, run)?.replaces === null;
}

/** Switches a subject to the custom lab that replaces its built-in lab, if there is one. */
export function inServedLab({ served }: Site, subject: Subject): Subject {
  const successor = served.find(({ replaces }) => replaces === subject.lab);
  return successor ? { ...subject, lab: successor.id } : subject;
}
