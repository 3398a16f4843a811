import { linkedParts } from "../../../report/diagnosis/specification_address.ts";

/** Sets text between backticks as code, and turns references to the specification into links: `raft.md`, or `raft.md, "on_tick"`. */
export function RuleText({ children: text }: { children: string }) {
  return (
    <>
      {linkedParts(text).map(({ text, address }, i) =>
        address === null ? (
          text.split("`").map((part, j) => (j % 2 === 0 ? part : <code key={j}>{part}</code>))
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
