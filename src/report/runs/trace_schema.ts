import * as z from "zod";
import { LIMITS } from "../../base/limits.ts";
import type { Lab, ScopeColumn } from "../../labs/lab.ts";
import { type EventMember, isMessage, type RunEvent } from "../../labs/parts/events.ts";
import type { StepSummary } from "../../labs/trace/step_summary.ts";
import { stepSchema as step } from "../schema.ts";

/** Schemas for the events, state and changes of one step in a run. */

const node = z.int().min(0);

const messageSchema = z.strictObject({
  kind: z.enum(["delivered", "lost"]).describe("Whether the message arrives or is lost"),
  tick: step,
  sent: step.describe("The tick in which it was sent"),
  from: node,
  to: node,
  seq: z.int().min(0),
  type: z.string(),
  contents: z.record(z.string(), z.unknown()),
});
const timerSchema = z.strictObject({
  kind: z.literal("timer"),
  tick: step,
  node,
  timer: z.string(),
});
const labEventSchema = z
  .object({ kind: z.string(), tick: step, node })
  .catchall(z.union([z.string(), z.number(), z.boolean(), z.null()]))
  .describe("A lab-specific event. The lab's trace schema lists the kinds");

const eventSchema = z.union([messageSchema, timerSchema, labEventSchema]).meta({ id: "RunEvent" });

/** Builds the schema for all of a lab's events: messages, timers and lab-specific kinds. */
function eventSchemaOf(lab: Lab): z.ZodType {
  return z
    .discriminatedUnion("kind", [messageSchema, timerSchema, ...ownEventSchemas(lab, step, node)])
    .meta({ id: `RunEvent_${lab.id}` });
}

export function ownEventSchemas({ events }: Lab, tick: z.ZodType, node: z.ZodType) {
  return events.map(({ kind, description, members }) => {
    const fieldSchemas = Object.fromEntries(
      members.map((member) => [member.name, memberSchema(member)]),
    );
    return z
      .strictObject({ kind: z.literal(kind), tick, node, ...fieldSchemas })
      .describe(description);
  });
}

function memberSchema({ type, isNullable = false, description }: EventMember): z.ZodType {
  const schema = { text: z.string(), integer: z.int(), flag: z.boolean() }[type];
  return (isNullable ? schema.nullable() : schema).describe(description);
}

const value = z
  .union([z.number(), z.string(), z.null()])
  .describe("Decoded as in a report; null if the state has no such field");

export const stepSummarySchema = z
  .strictObject({
    step,
    events: z.array(eventSchema).describe(`The first ${LIMITS.listed_events}, in order`),
    events_total: z.int(),
    changes: z
      .array(
        z.strictObject({
          field: z
            .string()
            .describe(
              "The field's path. Elements that have a key are identified by key instead of by index",
            ),
          before: value,
          after: value,
        }),
      )
      .describe(`The first ${LIMITS.listed_changes} fields that the step changes`),
    changes_total: z.int(),
  })
  .meta({ id: "Account", description: "What a correct run does in one step" });

export function stepSummaryDocument(account: StepSummary): z.infer<typeof stepSummarySchema> {
  const { events, changes, ...totals } = account;
  return { ...totals, events: events.map(eventDocument), changes: [...changes] };
}

function eventDocument(event: RunEvent): z.infer<typeof eventSchema> {
  return isMessage(event) ? { ...event, contents: { ...event.contents } } : event;
}

export function traceLineSchema(lab: Lab): z.ZodType {
  const {
    id,
    scope: { columns, hidden = [], row_name },
  } = lab;
  const ofColumns = Object.fromEntries(
    columns.map((column) => [column.name, columnSchema(column).describe(column.description)]),
  );
  const ofHidden = Object.fromEntries(
    hidden.map((column) => [
      column.name,
      columnSchema(column).optional().describe(`${column.description}; with fields=all`),
    ]),
  );
  return z
    .strictObject({
      step,
      nodes: z
        .array(
          z.strictObject({
            node: node.describe(`The ${row_name} number`),
            ...ofColumns,
            ...ofHidden,
          }),
        )
        .describe("The state after the step, with one row per node"),
      changed: z.array(node).describe("The nodes that the step changes"),
      events: z
        .array(eventSchemaOf(lab))
        .optional()
        .describe("What happened in the step, if events were requested"),
    })
    .meta({ id: `TraceLine_${id}` });
}

function columnSchema({ type, values }: ScopeColumn): z.ZodType {
  if (values !== undefined) return z.enum(values);
  return type === "integer" ? z.int() : z.string();
}
