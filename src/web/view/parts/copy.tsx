import { useEffect, useState } from "preact/hooks";
import { withoutFlagBreaks } from "./flag_text.tsx";

/** A line of code, with a button that copies it. */
export function CopyLine(line: { text: string; label: string; isPrimary?: boolean }) {
  return (
    <div class="copy">
      <code>{withoutFlagBreaks(line.text)}</code>
      <CopyButton {...line} />
    </div>
  );
}

/** How long the button says "copied", in milliseconds. */
const FEEDBACK_MS = 2000;

/** Counts clicks on all copy buttons, so that a slow copy never overwrites a newer one. */
let clicks = 0;

/** Copies `text`. Pass a function to compute the text when the button is clicked. */
export function CopyButton({
  text,
  label = "",
  isPrimary = false,
  children = "Copy",
}: {
  text: string | (() => string | Promise<string>);
  label?: string;
  isPrimary?: boolean;
  children?: string;
}) {
  const [state, setState] = useState<"" | "copied" | "can't copy here">("");
  useEffect(() => {
    if (state === "") return;
    const timer = setTimeout(() => setState(""), FEEDBACK_MS);
    return () => clearTimeout(timer);
  }, [state]);
  const copy = async () => {
    try {
      const click = ++clicks;
      const ready = typeof text === "function" ? await text() : text;
      if (click !== clicks) return;
      await navigator.clipboard.writeText(ready);
      setState("copied");
    } catch {
      setState("can't copy here");
    }
  };
  return (
    <button type="button" class={isPrimary ? "quiet primary" : "quiet"} onClick={copy}>
      {state === "" ? children : state}
      <span class="unseen"> {label}</span>
    </button>
  );
}

/** Whether this page has a loopback URL, which other computers can't open. */
export const IS_LOCAL = /^(localhost|.*\.localhost|127(\.\d+){3}|\[::1\])$/.test(location.hostname);

/** Copies the link to the current view. Shows a hint if other computers can't open it. */
export function CopyLink({ link }: { link: string | (() => string) }) {
  return (
    <span class="copy-link">
      <CopyButton text={link}>Copy link</CopyButton>
      {IS_LOCAL && (
        <span class="hint">
          The link is local. Others can paste it into their own Assay web UI.
        </span>
      )}
    </span>
  );
}

export function saveFile(name: string, content: Uint8Array | string): void {
  const url = URL.createObjectURL(new Blob([content as BlobPart]));
  const link = document.createElement("a");
  link.href = url;
  link.download = name;
  link.click();
  URL.revokeObjectURL(url);
}

/** Saves `content` as a file. If it is a function, the button is disabled until it resolves. */
export function DownloadButton({
  name,
  content,
  children,
}: {
  name: string;
  content: Uint8Array | string | (() => Promise<string>);
  children: string;
}) {
  const [isWaiting, setWaiting] = useState(false);
  const save = async () => {
    setWaiting(true);
    // Ignore a rejection, which means that another dump was submitted meanwhile.
    const made = await Promise.resolve(typeof content === "function" ? content() : content).catch(
      () => null,
    );
    setWaiting(false);
    if (made !== null) saveFile(name, made);
  };
  return (
    <button type="button" onClick={save} disabled={isWaiting}>
      {isWaiting ? `${children}: waiting for the search…` : children}
    </button>
  );
}
