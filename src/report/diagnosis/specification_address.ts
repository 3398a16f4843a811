import { type RuleId, readReference } from "../../labs/parts/rule_id.ts";
import type { Rule } from "../../labs/parts/rule_steps.ts";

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

/** A rule on the oracle at `origin`. Without one, its section in the checkout or the package. */
export function ruleLink({ id, section }: Rule, origin: string | undefined): string {
  if (origin !== undefined) return origin + ruleAddress(id);
  const { page, section: title = "" } = readReference(section) ?? {};
  return `docs/specification/${page}.md#${anchorOfHeading(title)}`;
}

/** Like {@link ruleLink}, for the contract's section on --events. */
export function eventsLink(origin: string | undefined): string {
  return `${origin === undefined ? "conformance/README.md" : origin + specificationOf("contract")}#events`;
}

/** The absolute URLs of rules. `link` is any URL of the oracle; without it the result is empty. */
export function ruleAddresses(rules: readonly (RuleId | null)[], link: string | null): string[] {
  const origin = originOf(link);
  if (origin === undefined) return [];
  return [...new Set(rules)].flatMap((id) => (id === null ? [] : origin + ruleAddress(id)));
}

/** The oracle's origin in a URL, or in a command that has one. */
export function originOf(link: string | null): string | undefined {
  return /https?:\/\/[^/']+/.exec(link ?? "")?.[0];
}
