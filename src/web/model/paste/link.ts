import { TABS } from "../../../report/links/page_url.ts";

const LINK = new RegExp(`^\\s*https?://[^\\s#]+(#(?:${TABS.join("|")})\\?\\S+)\\s*$`);

/** Extracts the fragment, which holds the whole state, from a link to any Assay web UI. */
export function findLinkFragment(text: string): string | null {
  return LINK.exec(text)?.[1] ?? null;
}
