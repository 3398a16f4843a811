/**
 * Returns whether the text reached the clipboard. Call this directly from a click's handler, even
 * if the text isn't ready, because WebKit rejects a copy that starts later.
 */
export async function copyToClipboard(text: string | Promise<string>): Promise<boolean> {
  try {
    if (typeof text === "string") await navigator.clipboard.writeText(text);
    else await navigator.clipboard.write([new ClipboardItem({ "text/plain": text })]);
    return true;
  } catch {
    return Promise.resolve(text).then(copyAsSelection, () => false);
  }
}

/** Pages served over plain HTTP have no Clipboard API, but can still copy a selection. */
function copyAsSelection(text: string): boolean {
  const focused = document.activeElement;
  const field = Object.assign(document.createElement("textarea"), { readOnly: true, value: text });
  // Keep the field inside the window, or selecting it would scroll the page.
  Object.assign(field.style, { position: "fixed", top: "0", opacity: "0" });
  document.body.append(field);
  field.select();
  const isCopied = document.execCommand("copy");
  field.remove();
  if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
  return isCopied;
}
