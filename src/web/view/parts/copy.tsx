import { createContext } from "preact";
import { useContext, useEffect, useRef, useState } from "preact/hooks";
import { fragmentOf, type PageState } from "../../../report/links/page_url.ts";
import { isLoopback } from "../../../report/text_parts/curl_command.ts";
import { copyToClipboard } from "../../clipboard.ts";
import { keepClick } from "./drop.tsx";
import { withoutFlagBreaks } from "./marked_text.tsx";
import { useSession } from "./session.ts";

/** Marks what is inside it as outdated, while its replacement loads or after that has failed. */
export const Outdated = createContext<"loading" | "failed" | null>(null);

/** Returns a function that gets the content. If that is outdated, it waits for its replacement. */
function useUpToDate<T extends Uint8Array | string>(content: T | (() => T | Promise<T>)) {
  const make = () => (typeof content === "function" ? content() : content);
  const outdated = useContext(Outdated);
  const waiting = useRef<PromiseWithResolvers<T> | null>(null);
  useEffect(() => {
    if (outdated === "loading") return;
    if (outdated === null) waiting.current?.resolve(make());
    else waiting.current?.reject();
    waiting.current = null;
  });
  return () => {
    if (outdated !== "loading") return outdated === null ? make() : Promise.reject();
    waiting.current ??= Promise.withResolvers();
    return waiting.current.promise;
  };
}

/** A line of code, with a button that copies it. */
export function CopyLine(props: { text: string; label: string; isPrimary?: boolean }) {
  return (
    <div class={useContext(Outdated) === null ? "copy" : "copy outdated"}>
      <code>{withoutFlagBreaks(props.text)}</code>
      <CopyButton {...props} />
    </div>
  );
}

/** How long the button says "copied", in milliseconds. */
const FEEDBACK_MS = 2000;

/** Copies `text`. Pass a function to compute the text when the button is clicked. */
export function CopyButton({
  text,
  label = "",
  isPrimary = false,
  isDisabled = false,
  children = "Copy",
}: {
  text: string | (() => string | Promise<string>);
  label?: string;
  isPrimary?: boolean;
  isDisabled?: boolean;
  children?: string;
}) {
  const [state, setState] = useState<"" | "copied" | "not copied">("");
  useEffect(() => {
    if (state === "") return;
    const timer = setTimeout(() => setState(""), FEEDBACK_MS);
    return () => clearTimeout(timer);
  }, [state]);
  const currentText = useUpToDate(text);
  const copy = async () =>
    setState((await copyToClipboard(currentText())) ? "copied" : "not copied");
  return (
    <button
      type="button"
      class={isPrimary ? "quiet primary" : "quiet"}
      onClick={copy}
      onPointerDown={keepClick}
      disabled={isDisabled}
    >
      {state === "" ? children : state}
      <span class="unseen"> {label}</span>
    </button>
  );
}

/** Whether this page has a loopback URL, which other computers can't open. */
export const IS_LOCAL = isLoopback(location.origin);

export function addressOf(state: Partial<PageState>): string {
  return `${location.origin}/${fragmentOf(state)}`;
}

/** Copies the link to the current view. Shows a hint if other computers can't open it. */
export function CopyLink() {
  const { page } = useSession();
  return (
    <span class="copy-link">
      <CopyButton text={() => addressOf(page)}>Copy link</CopyButton>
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

/** Saves `content` as a file. Pass a function to build the content when the button is clicked. */
export function DownloadButton({
  name,
  content,
  isDisabled = false,
  children,
}: {
  name: string;
  content: Uint8Array | string | (() => string | Promise<string>);
  isDisabled?: boolean;
  children: string;
}) {
  const currentContent = useUpToDate(content);
  const save = async () => saveFile(name, await currentContent());
  return (
    <button type="button" onClick={save} onPointerDown={keepClick} disabled={isDisabled}>
      {children}
    </button>
  );
}
