import { previewCases } from "../../../custom_labs/custom_lab.ts";
import { LabFileError, type ServedLab } from "../../../custom_labs/lab_files.ts";
import { withSource } from "../../../custom_labs/served/lab_source.ts";
import type { Registry } from "../../../labs/lab_entry.ts";
import type { ServedPreview } from "../../../report/links/lab_previews.ts";
import type { AppContext } from "../../http/app_env.ts";
import { openServedLab } from "../../http/custom_labs.ts";
import { pageText } from "../../http/page.ts";
import { SUITE_ID } from "../../labs/custom_documents.ts";

/** The web UI downloads the other cases only if flags are pasted. */
const MAX_PREVIEWED_CASES = 200;

/** Serves the web UI with previews of the custom labs embedded; null if there is no web UI. */
export async function servedPage(
  c: AppContext,
  served: readonly ServedLab[],
  registry: Registry,
): Promise<Response | null> {
  const built = await pageText(c, "/index.html");
  if (built === null) return null;
  const previews = await Promise.all(served.map((servedLab) => previewOf(c, servedLab, registry)));
  const data = JSON.stringify(previews).replaceAll("<", "\\u003c");
  const html = built
    // Hide the prerendered screen, which shows the built-in labs' hashes, until it is replaced.
    .replace("<html", "$& data-linked")
    .replace('id="first">{', (start) => `${start}"served":${data},`);
  return new Response(html, {
    headers: {
      "Content-Type": "text/html; charset=utf-8",
      "Cache-Control": "no-store",
      Vary: "Accept",
    },
  });
}

async function previewOf(
  c: AppContext,
  served: ServedLab,
  registry: Registry,
): Promise<ServedPreview> {
  const { id } = served;
  const empty = {
    id,
    name: id,
    program: "PROGRAM",
    suite: SUITE_ID,
    replaces: null,
    scenarios: [],
    total: 0,
    error: null,
  };
  try {
    const lab = await withSource(await openServedLab(c, served), registry);
    const { source } = lab;
    const all = previewCases(lab);
    return {
      ...empty,
      ...(source && { replaces: source.lab.id, program: source.lab.program }),
      ...(source?.suite && { suite: source.suite.id }),
      total: all.length,
      scenarios: all.slice(0, MAX_PREVIEWED_CASES),
    };
  } catch (error) {
    if (!(error instanceof LabFileError)) throw error;
    return { ...empty, error: `${id}/${error.message}` };
  }
}
