import { describeContents } from "../../model/explore/message_contents.ts";
import type { DrawnEvent } from "../../model/explore/story_event.ts";
import { withoutHyphenBreaks } from "../parts/marked_text.tsx";
import { SectionLink } from "../parts/rule_text.tsx";

type Message = DrawnEvent["messages"][number] | undefined;

/** Shows a message's type and fields, highlighting fields that differ in the other run. */
export function MessageLine({ message, other }: { message: Message; other?: Message }) {
  if (message === undefined) return <p class="message-line" />;
  const { type, from, to, contents } = message;
  const isTwin = other?.type === type && other.from === from && other.to === to;
  const twins = new Map(describeContents(isTwin ? other : message));
  const values = describeContents(message).map(([name, text], i) => {
    const words = withoutHyphenBreaks(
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

/** Links to the rule that an event follows. */
export function RuleLine({ section }: { section: string | null }) {
  return (
    <p class="rule-line hint">
      {section !== null && (
        <>
          Rule: <SectionLink section={section} />
        </>
      )}
    </p>
  );
}
