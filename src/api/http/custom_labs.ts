import { PROBLEMS, Problem } from "../../base/errors.ts";
import type { CustomLab } from "../../custom_labs/custom_lab.ts";
import {
  LAB_FILE_ERROR_HEADER,
  LAB_INDEX,
  LabFileError,
  type LabFiles,
  labAsset,
  type ServedLab,
} from "../../custom_labs/lab_files.ts";
import type { Registry } from "../../labs/lab_entry.ts";
import { usualLabId } from "../../labs/usual_names.ts";
import type { AppContext } from "./app_env.ts";
import { bindingsOf } from "./bindings.ts";
import { deploymentOf } from "./conditional.ts";

/**
 * Lists the custom labs that this oracle serves. Every use of a custom lab starts here, so this is
 * where a response becomes unreadable for other sites.
 */
export async function servedLabs(c: AppContext): Promise<readonly ServedLab[]> {
  const index = await asset(c, LAB_INDEX);
  const labs = index === null ? [] : (await index.json<{ labs: ServedLab[] }>()).labs;
  if (labs.length > 0) c.set("hasSeenCustomLabs", true);
  return labs;
}

/** Like {@link usualLabId}. Lists the custom labs only if one of them could have that name. */
export async function requestedLabId(c: AppContext, registry: Registry, name: string) {
  if (usualLabId(registry, name, []) === name) return name;
  return usualLabId(registry, name, await servedLabs(c));
}

/**
 * Fetches a lab asset. Returns null only if it doesn't exist, and throws on other failures, because
 * treating an unreadable file as absent could change verdicts.
 */
async function asset(c: AppContext, path: string): Promise<Response | null> {
  const { LABS, ASSETS } = bindingsOf(c);
  const url = new URL("https://assets.invalid");
  url.pathname = path.split("/").map(encodeURIComponent).join("/");
  const response = await (LABS ?? ASSETS)?.fetch(new Request(url)).catch(() => refuseRead(path));
  if (response === undefined) return null;
  if (response.ok) return response;
  if (response.headers.has(LAB_FILE_ERROR_HEADER)) throw new LabFileError(await response.text());
  // Cancel the body, which would otherwise keep its connection open.
  await response.body?.cancel();
  return response.status === PROBLEMS["not-found"].status ? null : refuseRead(path);
}

function refuseRead(path: string): never {
  throw new Problem("unavailable", [{ detail: `${path} can't be read at the moment; try again` }]);
}

/** Fetches a custom lab's file; null if it doesn't exist. */
export async function labFile(c: AppContext, id: string, path: string): Promise<Response | null> {
  return asset(c, labAsset(id, path));
}

/** Opened labs by id, so that unchanged files aren't read again. */
const opened = new Map<string, { readonly version: string; readonly lab: CustomLab }>();

/** Opens a custom lab. Throws a LabFileError if its files are invalid. */
export async function openServedLab(c: AppContext, served: ServedLab): Promise<CustomLab> {
  const { id } = served;
  const version = `${deploymentOf(c)} ${served.version}`;
  const files: LabFiles = {
    read: async (path) => {
      const response = await labFile(c, id, path);
      return response === null
        ? null
        : new Uint8Array(await response.arrayBuffer().catch(() => refuseRead(path)));
    },
  };
  const known = opened.get(id);
  if (known?.version === version) return { ...known.lab, files };
  const { openCustomLab } = await import("../../custom_labs/custom_lab.ts");
  const lab = await openCustomLab(id, files);
  opened.set(id, { version, lab });
  return lab;
}
