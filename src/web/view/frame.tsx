import type { ComponentChildren } from "preact";
import { MANUAL } from "../../report/links/manual_address.ts";
import { fragmentOf, type PageState, TABS, type Tab } from "../../report/links/page_url.ts";

export const TITLES: Readonly<Record<Tab, string>> = {
  verify: "Verify",
  explore: "Explore",
  compare: "Compare",
  suites: "Suites",
  api: "Docs",
};

/** The header and main area around every view. It is stateless, because the build prerenders it. */
export function Frame({
  tab,
  sharedState,
  checked,
  theme,
  children,
}: {
  tab: Tab;
  /** The state that carries over when the user switches tabs. */
  sharedState: Partial<PageState>;
  /** The URL that the Verify link reopens. By default it opens the home page. */
  checked?: string | undefined;
  theme: ComponentChildren;
  children: ComponentChildren;
}) {
  const addressOf = (targetTab: Tab): string => {
    if (targetTab === "api") return MANUAL;
    if (targetTab === "verify") return checked ?? fragmentOf();
    return fragmentOf({ tab: targetTab, ...sharedState });
  };
  return (
    <>
      <button type="button" class="skip" onClick={skipToContent}>
        Skip to the content
      </button>
      <header class="shell">
        <a class="brand" href={fragmentOf()}>
          Assay
        </a>
        <nav aria-label="Pages">
          {TABS.map((targetTab) => (
            <a
              key={targetTab}
              href={addressOf(targetTab)}
              aria-current={targetTab === tab ? "page" : undefined}
            >
              {TITLES[targetTab]}
            </a>
          ))}
        </nav>
        {theme}
      </header>
      <main id="content" tabIndex={-1}>
        {children}
      </main>
    </>
  );
}

/** Focuses the main area. An ordinary skip link would overwrite the state in the URL fragment. */
function skipToContent(): void {
  document.getElementById("content")?.focus();
}
