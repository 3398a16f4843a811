import { type RuleId, readReference } from "../../labs/parts/rule_id.ts";

/** The folder where the specification is served: as pages, and as plain text with `.txt` at the end. */
export const SPECIFICATION = "/specification";

/** The same anchor as GitHub generates, so the specification's links work both there and on our site. */
export function anchorOfHeading(title: string): string {
  return title
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, "")
    .replaceAll(" ", "-");
}

/** The address of a page: the id of a lab, or `kernel`. */
export function specificationOf(name: string): string {
  return `${SPECIFICATION}/${name}`;
}

/** The address of a rule or a step. */
export function ruleAddress(id: RuleId): string {
  return `${SPECIFICATION}/${id}`;
}

/** A rule's URL on the oracle at `origin`. Without an oracle, the path of its `section` in the checkout or package, or else null. */
export function linkToRule(id: RuleId, origin: string | undefined, section = ""): string | null {
  if (origin !== undefined) return origin + ruleAddress(id);
  const heading = readReference(section);
  return heading && `docs/specification/${heading.page}.md#${anchorOfHeading(heading.section)}`;
}

/** Like {@link linkToRule}, for the contract's section on --events. */
export function eventsLink(origin: string | undefined): string {
  return `${origin === undefined ? "conformance/README.md" : origin + specificationOf("contract")}#events`;
}
