import { useState } from "preact/hooks";
import { readStored, writeStored } from "../../engine/browser_storage.ts";

/** `auto` follows the system. */
const THEMES = ["auto", "light", "dark"] as const;
type Theme = (typeof THEMES)[number];

const KEY = "assay-theme";

function storedTheme(): Theme {
  const stored = readStored("localStorage", KEY);
  return THEMES.find((theme) => theme === stored) ?? "auto";
}

export function ThemeButton() {
  const [theme, setTheme] = useState(storedTheme);
  const next = THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length] as Theme;
  const choose = () => {
    setTheme(next);
    if (next === "auto") delete document.documentElement.dataset["theme"];
    else document.documentElement.dataset["theme"] = next;
    writeStored("localStorage", KEY, next);
  };
  return (
    <button type="button" class="quiet" onClick={choose} title={`Switch to ${next}`}>
      Theme: {theme}
    </button>
  );
}
