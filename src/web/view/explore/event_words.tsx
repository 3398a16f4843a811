import { specificationOf } from "../../../report/diagnosis/specification_address.ts";
import type { LabSummary, Said, ToldReason } from "../../engine/protocol.ts";
import { contentsInWords } from "../../model/message_contents.ts";
import { unbroken } from "../parts/rule_text.tsx";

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

/** Says why an event happens, and quotes the rule behind it. The user may fold both. */
export function Why({
  lab,
  reason,
  title = "Why?",
}: {
  lab: LabSummary;
  reason: ToldReason | null;
  title?: string;
}) {
  return (
    <div class="because">
      <details hidden={reason === null} open>
        <summary>{title}</summary>
        <p>{unbroken(reason?.why ?? "")}</p>
        {reason?.rule && (
          <blockquote class="hint">
            <dfn>Rule</dfn>: {reason.rule}{" "}
            <a href={specificationOf(lab.id, "In words")}>All rules</a>
          </blockquote>
        )}
      </details>
    </div>
  );
}
