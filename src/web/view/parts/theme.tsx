import { useState } from "preact/hooks";

/** `auto` follows the system. */
const THEMES = ["auto", "light", "dark"] as const;
type Theme = (typeof THEMES)[number];

const KEY = "assay-theme";

/** Reads the saved theme. Returns `auto` if there is none, or if the browser blocks storage. */
function storedTheme(): Theme {
  try {
    const stored = localStorage.getItem(KEY);
    return THEMES.find((theme) => theme === stored) ?? "auto";
  } catch {
    return "auto";
  }
}

export function ThemeButton() {
  const [theme, setTheme] = useState(storedTheme);
  const next = THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length] as Theme;
  const choose = () => {
    setTheme(next);
    if (next === "auto") delete document.documentElement.dataset["theme"];
    else document.documentElement.dataset["theme"] = next;
    try {
      localStorage.setItem(KEY, next);
    } catch {
      // Without storage, the choice lasts only for this visit.
    }
  };
  return (
    <button type="button" class="quiet" onClick={choose} title={`Switch to ${next}`}>
      Theme: {theme}
    </button>
  );
}
