import { Problem } from "../../base/errors.ts";
import type { Registry } from "../../labs/lab_entry.ts";
import type { AppContext } from "../http/app_env.ts";
import { servedLabs } from "../http/recorded_labs.ts";

/** Notes for a job that names a built-in lab which a served lab replaces. Its pass would hide that the specification has changed. */
export async function notesOnReplacement(
  c: AppContext,
  registry: Registry,
  builtIn: string,
): Promise<string[]> {
  const notes = (await servedLabs(c)).map(async (served) => {
    const { openOfferedLab } = await import("./offer_recorded.ts");
    try {
      const { id, source } = await openOfferedLab(c, registry, served);
      if (source?.lab.id !== builtIn) return [];
      return `${id} replaces ${builtIn} on this oracle, but this run was checked against the built-in ${builtIn}. To check against ${id}, set LAB=${id}`;
    } catch (error) {
      // A broken lab must not stop the jobs of other labs.
      if (error instanceof Problem) return [];
      throw error;
    }
  });
  return (await Promise.all(notes)).flat();
}
