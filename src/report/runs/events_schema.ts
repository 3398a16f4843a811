import * as z from "zod";
import type { Lab } from "../../labs/lab.ts";
import type { MessageForm, ValueForm } from "../../labs/parts/message_shapes.ts";
import { ownEventSchemas } from "./trace_schema.ts";

const u32 = z.int().min(0).max(0xffff_ffff);
const tick = u32.describe("The tick or operation, counting from 0");
const node = u32;

export function eventLineSchema(lab: Lab): z.ZodType {
  const labEventSchemas = ownEventSchemas(lab, tick, node);
  const timer = z.strictObject({ kind: z.literal("timer"), tick, node, timer: z.string() });
  return z
    .union([...(lab.messages ?? []).map(messageSchema), timer, ...labEventSchemas])
    .meta({ id: `EventLine_${lab.id}` });
}

function messageSchema({ name, contents }: MessageForm): z.ZodType {
  return z.strictObject({
    kind: z
      .enum(["sent", "delivered", "lost"])
      .describe("Whether the message is sent, arrives, or is lost"),
    tick,
    seq: u32.describe("The message's sequence number in send order, counting from 0"),
    from: node,
    to: node,
    type: z.literal(name),
    contents: formSchema(contents),
  });
}

function formSchema(form: ValueForm): z.ZodType {
  if (form === "integer") return z.int();
  if (form === "flag") return z.boolean();
  if (form === "text") return z.string();
  return z.strictObject(
    Object.fromEntries(Object.entries(form).map(([name, value]) => [name, formSchema(value)])),
  );
}
