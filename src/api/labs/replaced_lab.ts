import { Problem } from "../../base/errors.ts";
import type { LabWithSource } from "../../custom_labs/served/lab_source.ts";
import type { Registry } from "../../labs/lab_entry.ts";
import type { AppContext } from "../http/app_env.ts";
import { servedLabs } from "../http/custom_labs.ts";

/** Lists the custom labs that replace a built-in lab. */
export async function replacingLabs(c: AppContext, registry: Registry): Promise<LabWithSource[]> {
  const labs = (await servedLabs(c)).map(async (served) => {
    const { openLabAdapter } = await import("./custom_adapter.ts");
    try {
      const lab = await openLabAdapter(c, registry, served);
      return lab.source === null ? [] : lab;
    } catch (error) {
      // Skip a broken lab, so that it doesn't fail requests for other labs.
      if (error instanceof Problem) return [];
      throw error;
    }
  });
  return (await Promise.all(labs)).flat();
}

/**
 * Warns a job that uses a built-in lab if a custom lab replaces it. Otherwise a pass would hide
 * that the specification has changed.
 */
export async function notesOnReplacement(
  c: AppContext,
  registry: Registry,
  builtIn: string,
): Promise<string[]> {
  return (await replacingLabs(c, registry))
    .filter(({ source }) => source?.lab.id === builtIn)
    .map(
      ({ id }) =>
        `${id} replaces ${builtIn} on this oracle, but this run was checked against the built-in ${builtIn}. To check against ${id}, set LAB=${id}`,
    );
}
