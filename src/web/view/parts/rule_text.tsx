import { type ComponentChildren, toChildArray } from "preact";
import { linkedParts } from "../../../report/diagnosis/specification_address.ts";

/** Keeps values such as `cmd-0` on one line: browsers break after a hyphen. */
export function unbroken(children: ComponentChildren): ComponentChildren {
  const kept = (part: string, i: number) =>
    i % 2 === 0 ? part : <span class="unbroken">{part}</span>;
  return toChildArray(children).map((child) =>
    typeof child === "string" ? child.split(/\b([a-z]{1,8}-\d{1,8})\b/).map(kept) : child,
  );
}

/** Sets text between backticks as code, and turns references to the specification into links: `raft.md`, or `raft.md, "on_tick"`. */
export function RuleText({ children: text }: { children: string }) {
  return (
    <>
      {linkedParts(text).map(({ text, address }, i) =>
        address === null ? (
          text
            .split("`")
            .map((part, j) => (j % 2 === 0 ? unbroken(part) : <code key={j}>{part}</code>))
        ) : (
          // Opens a new tab, because leaving this page would lose the dropped dump.
          <a key={i} href={address} target="_blank" rel="noreferrer">
            {text}
          </a>
        ),
      )}
    </>
  );
}
