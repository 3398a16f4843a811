import type { RuleId } from "../../labs/parts/rule_id.ts";

/** The folder where the specification is served: as pages, and as plain text with `.txt` at the end. */
export const SPECIFICATION = "/specification";
/** docs/api.md, which is served beside it. */
export const API_PAGE = `${SPECIFICATION}/api`;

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

/** The absolute URLs of rules. `link` is any URL of the oracle; without it the result is empty. */
export function ruleAddresses(rules: readonly (RuleId | null)[], link: string | null): string[] {
  const origin = /https?:\/\/[^/']+/.exec(link ?? "")?.[0];
  if (origin === undefined) return [];
  return [...new Set(rules)].flatMap((id) => (id === null ? [] : origin + ruleAddress(id)));
}
