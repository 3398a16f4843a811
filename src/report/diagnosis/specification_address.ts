import { type RuleId, readReference } from "../../labs/parts/rule_id.ts";

/** The folder where the specification is served: as pages, and as plain text with `.txt` at the end. */
export const SPECIFICATION = "/specification";
/** docs/api.md, which is served beside it. */
export const API_PAGE = `${SPECIFICATION}/api`;

/** The anchor of a heading, as GitHub gives it too: links in the specification work in both places. */
export function anchorOfHeading(title: string): string {
  return title
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, "")
    .replaceAll(" ", "-");
}

/**
 * The address of a page such as `kernel`, or of a section or procedure in it: an id of a lab, `kernel`, and the title as the
 * specification writes it.
 */
export function specificationOf(name: string, section: string | null = null): string {
  const anchor = section === null ? "" : `#${encodeURIComponent(anchorOfHeading(section))}`;
  return `${SPECIFICATION}/${name}${anchor}`;
}

/** The address of a rule or a step. */
export function ruleAddress(id: RuleId): string {
  return `${SPECIFICATION}/${id}`;
}

/** The address of a section such as `LAB.md, "Node state"`; null for anything else. */
export function sectionAddress(reference: string | null): string | null {
  const named = readReference(reference ?? "");
  return named && specificationOf(named.page, named.section);
}

/** The whole addresses of sections. `link` is any address of the oracle; without one there are none. */
export function sectionAddresses(
  sections: readonly (string | null)[],
  link: string | null,
): string[] {
  const origin = /https?:\/\/[^/']+/.exec(link ?? "")?.[0];
  if (origin === undefined) return [];
  const addresses = [...new Set(sections)].flatMap((one) => sectionAddress(one) ?? []);
  return addresses.map((address) => origin + address);
}
