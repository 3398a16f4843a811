import * as z from "zod";
import { LIMITS } from "../../base/limits.ts";
import { describeStepRange } from "../../base/text/lists.ts";
import { plural } from "../../base/text/plural.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { Episodes } from "../../labs/trace/episodes.ts";
import { SCHEMA_VERSION, type Versions } from "../../labs/version.ts";
import { schemaVersion, subjectFields, versionsSchema } from "../schema.ts";
import { UNPAINTED } from "../text_parts/labelled.ts";
import { subjectDocument } from "./trace_messages.ts";

const episodeSchema = z.strictObject({
  kind: z
    .string()
    .describe("The kind of episode, such as election, leadership or cut. Each lab defines its own"),
  from: z.int().min(0).describe("The episode's first tick or operation"),
  until: z.int().min(0).describe("The first tick after the episode"),
  nodes: z.array(z.int().min(0)).describe("The nodes involved"),
  title: z.string(),
  sentences: z.array(z.string()).describe("What happens during the episode"),
});

export const episodesSchema = z
  .strictObject({
    schema_version: schemaVersion,
    ...subjectFields,
    episodes: z
      .array(episodeSchema)
      .describe(
        `The episodes, ordered by start time. If there are more than ${LIMITS.listed_episodes}, only those that end first are listed`,
      ),
    episodes_total: z.int(),
    versions: versionsSchema,
  })
  .meta({ id: "Episodes", description: "A correct run, divided into episodes" });

export function episodesResponse(
  scenario: Scenario,
  episodes: Episodes,
  versions: Versions,
): z.infer<typeof episodesSchema> {
  return {
    schema_version: SCHEMA_VERSION,
    ...subjectDocument(scenario),
    episodes: episodes.listed.map(({ kind, from, until, nodes, title, sentences }) => ({
      kind,
      from,
      until,
      nodes: [...nodes],
      title,
      sentences: [...sentences],
    })),
    episodes_total: episodes.total,
    versions,
  };
}

/** Renders each episode's title with its sentences below. Ends with a newline. */
export function episodesAsText(
  { step_name }: Pick<Lab, "step_name">,
  episodes: Episodes,
  paint = UNPAINTED,
): string {
  const lines = episodes.listed.flatMap(({ from, until, title, sentences }) => [
    paint("label", paint("prose", `${describeStepRange(step_name, from, until)}: ${title}`)),
    ...sentences.map((sentence) => `    ${paint("prose", sentence)}`),
  ]);
  const more = episodes.total - episodes.listed.length;
  if (more > 0) lines.push(`and ${plural(more, "more episode", "more episodes")}`);
  if (episodes.total === 0) lines.push("no episodes");
  return `${lines.join("\n")}\n`;
}
