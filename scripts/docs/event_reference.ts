import type { Lab } from "../../src/labs/lab.ts";
import type { EventMember, TimerForm } from "../../src/labs/parts/events.ts";
import type { ValueForm } from "../../src/labs/parts/message_shapes.ts";

/**
 * Documents a lab's event log: the contents of its messages, if it has any, and a table of its
 * other events.
 */
export function eventTables({ id, messages = [], timers = [], events }: Lab): string {
  const types = messages.map(({ name, contents }) => `- \`${name}\`: \`${formText(contents)}\``);
  const rows = [
    ...timers.map((timer) => kindRow("timer", `"timer":"${timer.name}"`, timer)),
    ...events.map((event) => kindRow(event.kind, event.members.map(memberText).join(","), event)),
  ];
  return [
    ...(types.length === 0 ? [] : [...types, ""]),
    `| kind | fields after \`node\` | printed | section of [${id}.md](../docs/specification/${id}.md) |`,
    "| --- | --- | --- | --- |",
    ...rows,
  ].join("\n");
}

function kindRow(
  kind: string,
  members: string,
  { when, section }: Omit<TimerForm, "name">,
): string {
  return `| \`${kind}\` | \`${members}\` | ${when} | ${section} |`;
}

/** Formats a value's shape as JSON, with type names instead of values. */
function formText(form: ValueForm): string {
  if (form === "integer") return "integer";
  if (form === "flag") return "boolean";
  if (form === "text") return '"text"';
  const members = Object.entries(form).map(([name, value]) => `"${name}":${formText(value)}`);
  return `{${members.join(",")}}`;
}

function memberText({ name, type, isNullable }: EventMember): string {
  return `"${name}":${formText(type)}${isNullable ? " or null" : ""}`;
}
