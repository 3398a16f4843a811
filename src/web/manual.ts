/** The script for the served manual. It runs before the first paint, as a classic script. */

import { copyToClipboard } from "./clipboard.ts";
import { readStored } from "./engine/browser_storage.ts";

const COPY_FEEDBACK_MS = 2000;

function addCopyButton(snippet: Element): void {
  const inputs = [...snippet.querySelectorAll("[data-copy]")];
  if (inputs.length === 0) return;
  const button = Object.assign(document.createElement("button"), {
    type: "button",
    className: "quiet",
    textContent: "Copy",
  });
  button.setAttribute("aria-live", "polite");
  let timer: number | undefined;
  button.addEventListener("click", async () => {
    const isCopied = await copyToClipboard(inputs.map((input) => input.textContent).join("\n"));
    button.textContent = isCopied ? "Copied" : "Can't copy. Select the text instead.";
    clearTimeout(timer);
    if (isCopied) timer = window.setTimeout(() => button.replaceChildren("Copy"), COPY_FEEDBACK_MS);
  });
  snippet.append(button);
}

const theme = readStored("localStorage", "assay-theme");
if (theme === "light" || theme === "dark") document.documentElement.dataset["theme"] = theme;
addEventListener("DOMContentLoaded", () => {
  for (const oracle of document.querySelectorAll(".oracle")) oracle.textContent = location.origin;
  for (const snippet of document.querySelectorAll(".snippet")) addCopyButton(snippet);
});
