import { type RuleId, readReference } from "../../labs/parts/rule_id.ts";

/** The URL path of the served specification. Append `.txt` to a page's path to get plain text. */
export const SPECIFICATION = "/specification";

/**
 * Generates the same anchor as GitHub, so that the specification's links work there and on an
 * oracle.
 */
export function anchorOfHeading(title: string): string {
  return title
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, "")
    .replaceAll(" ", "-");
}

/** Returns a specification page's URL path. `name` is a lab id, `kernel` or `contract`. */
export function specificationOf(name: string): string {
  return `${SPECIFICATION}/${name}`;
}

export function ruleAddress(id: RuleId): string {
  return `${SPECIFICATION}/${id}`;
}

/**
 * Links to a rule on the oracle at `origin`. Without an oracle, returns the file path and anchor of
 * `section`, or null.
 */
export function linkToRule(id: RuleId, origin: string | undefined, section = ""): string | null {
  if (origin !== undefined) return origin + ruleAddress(id);
  const heading = readReference(section);
  return heading && `docs/specification/${heading.page}.md#${anchorOfHeading(heading.section)}`;
}

/** Like {@link linkToRule}, for the contract's section on --events. */
export function eventsLink(origin: string | undefined): string {
  return `${origin === undefined ? "conformance/README.md" : origin + specificationOf("contract")}#events`;
}
