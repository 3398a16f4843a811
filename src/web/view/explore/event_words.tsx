import type { ComponentChildren } from "preact";
import { capital } from "../../../labs/parts/narration.ts";
import { specificationOf } from "../../../report/diagnosis/specification_address.ts";
import type { LabSummary, Said, ToldReason } from "../../engine/protocol.ts";
import { contentsInWords } from "../../model/drawn_items.ts";
import type { ExplainedWord } from "../../model/story.ts";
import { unbroken } from "../parts/rule_text.tsx";

/** More meanings than this are folded. */
const OPEN_WORDS = 3;

type Message = Said["messages"][number] | undefined;

/** A message as the specification writes it: its name and its values. Marks those that differ in the other run's message. */
export function MessageLine({ message, other }: { message: Message; other?: Message }) {
  if (message === undefined) return <p class="message-line" />;
  const { type, from, to, contents } = message;
  const isTwin = other?.type === type && other.from === from && other.to === to;
  const twins = new Map(contentsInWords(isTwin ? other : message));
  const values = contentsInWords(message).map(([name, text], i) => {
    const words = unbroken(
      typeof contents[name] === "object" ? `${name} (${text})` : `${name} ${text}`,
    );
    return [i > 0 && ", ", twins.get(name) === text ? words : <mark key={name}>{words}</mark>];
  });
  return (
    <p class="message-line">
      <b>{type}</b> {from} → {to}: {values}
    </p>
  );
}

/** Says why an event happens, and quotes the rule behind it; the user may fold both. Then explains words. */
export function Why({
  lab,
  reason,
  words,
  title = "Why?",
  children,
}: {
  lab: LabSummary;
  reason: ToldReason | null;
  /** The words to explain, and the name of the message in the picture. */
  words: readonly ExplainedWord[];
  title?: string;
  children?: ComponentChildren;
}) {
  return (
    <div class="because">
      <details hidden={reason === null} open>
        <summary>{title}</summary>
        <p>{unbroken(reason?.why ?? "")}</p>
        <Rule lab={lab} rule={reason?.rule} />
      </details>
      {words.length <= OPEN_WORDS ? (
        <Words {...{ lab, words }} />
      ) : (
        <details class="hint">
          <summary>What the words mean: {words.map(([word]) => word).join(", ")}</summary>
          <Words {...{ lab, words }} />
        </details>
      )}
      {children}
    </div>
  );
}

export const Rule = ({ lab, rule }: { lab: LabSummary; rule: string | null | undefined }) =>
  rule ? (
    <blockquote class="hint">
      <dfn>Rule</dfn>: {rule} <a href={specificationOf(lab.id, "In words")}>All rules</a>
    </blockquote>
  ) : null;

export const Words = ({ lab, words }: { lab: LabSummary; words: readonly ExplainedWord[] }) =>
  words.map(([word, meaning]) => (
    <p key={word} class="hint">
      {lab.scope.message_types.includes(word) && "The message "}
      <dfn>{capital(word)}</dfn>: {meaning}
    </p>
  ));
