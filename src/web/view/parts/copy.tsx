import { createContext } from "preact";
import { useContext, useEffect, useRef, useState } from "preact/hooks";
import { isLoopback } from "../../../report/text_parts/curl_command.ts";
import { copyToClipboard } from "../../clipboard.ts";
import type { JobOutcome } from "../../model/session/jobs.ts";
import { withoutFlagBreaks } from "./flag_text.tsx";

/** Marks the lines inside it as outdated, while their replacement loads or after that has failed. */
export const Outdated = createContext<"loading" | "failed" | null>(null);

export function outdatedBy({ result, error }: Pick<JobOutcome<unknown>, "result" | "error">) {
  return result !== null ? null : error === null ? "loading" : "failed";
}

/** A line of code, with a button that copies it. If it is outdated, that copies its replacement. */
export function CopyLine({
  text,
  ...button
}: {
  text: string;
  label: string;
  isPrimary?: boolean;
}) {
  const outdated = useContext(Outdated);
  const waiting = useRef<PromiseWithResolvers<string> | null>(null);
  useEffect(() => {
    if (outdated === null) waiting.current?.resolve(text);
    if (outdated === "failed") waiting.current?.reject();
  });
  const replacement = () => {
    if (outdated === "failed") return Promise.reject();
    waiting.current = Promise.withResolvers();
    return waiting.current.promise;
  };
  return (
    <div class={outdated === null ? "copy" : "copy outdated"}>
      <code>{withoutFlagBreaks(text)}</code>
      <CopyButton {...button} text={outdated === null ? text : replacement} />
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
  const copy = async () => {
    const isCopied = await copyToClipboard(typeof text === "function" ? text() : text);
    setState(isCopied ? "copied" : "not copied");
  };
  return (
    <button
      type="button"
      class={isPrimary ? "quiet primary" : "quiet"}
      onClick={copy}
      // Keep the click even if a result moves this button while it is pressed.
      onPointerDown={({ currentTarget, pointerId }) => currentTarget.setPointerCapture(pointerId)}
      disabled={isDisabled}
    >
      {state === "" ? children : state}
      <span class="unseen"> {label}</span>
    </button>
  );
}

/** Whether this page has a loopback URL, which other computers can't open. */
export const IS_LOCAL = isLoopback(location.origin);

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
  const save = async () =>
    saveFile(name, typeof content === "function" ? await content() : content);
  return (
    <button type="button" onClick={save} disabled={isDisabled}>
      {children}
    </button>
  );
}
