import { toBase64 } from "../../../base/base64.ts";
import { Problem } from "../../../base/errors.ts";
import { LIMITS } from "../../../base/limits.ts";
import { CASES_FILE, type CustomLab, goldenFile } from "../../../custom_labs/custom_lab.ts";
import { MANIFEST, manifestText } from "../../../custom_labs/golden/manifest.ts";
import { fileListText } from "../../../custom_labs/inputs/input_cases.ts";
import {
  CONFIG_FILE,
  FILE_LIST,
  LabFileError,
  type ServedLab,
} from "../../../custom_labs/lab_files.ts";
import type { AppContext } from "../../http/app_env.ts";
import { labFile, openServedLab } from "../../http/custom_labs.ts";
import { bodyUpTo } from "../../http/respond.ts";
import { withLabFileProblems } from "../../labs/custom_adapter.ts";

export async function serveLabFile(
  c: AppContext,
  served: ServedLab,
  path: string,
  scenario?: string,
): Promise<Response> {
  const { id } = served;
  const lab = await withLabFileProblems(id, openServedLab(c, served));
  const part = scenario === undefined ? null : partForCase(lab, path, scenario);
  const file =
    part === null ? await withLabFileProblems(id, usedFile(c, lab, path)) : new Response(part);
  if (file === null) {
    const detail = `${id} has no file ${JSON.stringify(path.slice(0, 80))}`;
    throw new Problem("not-found", [{ parameter: "path", detail }]);
  }
  const headers = { "Content-Type": "application/octet-stream", "Cache-Control": "no-cache" };
  return new Response(file.body, { headers });
}

/** Cuts a file that lists all of a suite's cases down to one case; null for any other file. */
function partForCase(lab: CustomLab, path: string, name: string): string | null {
  const { isSplit, cases, manifest, sha256, ignored } = lab;
  const only = isSplit && cases.find((testCase) => testCase.name === name);
  if (!only) return null;
  if (path === FILE_LIST)
    return fileListText({ ...lab, cases: [only], whole: { sha256, ignored } });
  if (path !== MANIFEST || manifest === null) return null;
  const recording = manifest.cases.get(name);
  return manifestText({ ...manifest, cases: new Map(recording && [[name, recording]]) });
}

/**
 * Reads files as base64 until the response is full. A large, missing or unreadable file is null.
 */
export async function readSmallFiles(
  c: AppContext,
  served: ServedLab,
  paths: readonly string[],
): Promise<(string | null)[]> {
  const lab = await withLabFileProblems(served.id, openServedLab(c, served));
  const files: (string | null)[] = [];
  let total = 0;
  for (const path of paths) {
    const file = await usedFile(c, lab, path).catch((error) => {
      if (error instanceof LabFileError) return null;
      throw error;
    });
    const bytes = file && (await bodyUpTo(file, LIMITS.batch_file_bytes));
    files.push(bytes && toBase64(bytes));
    total += bytes?.length ?? 0;
    if (total >= LIMITS.batch_answer_bytes) break;
  }
  return files;
}

/** Fetches a file only if the lab uses it, so that other files in its folder stay private. */
async function usedFile(c: AppContext, lab: CustomLab, path: string): Promise<Response | null> {
  const { id, cases, layout, options, hasInputs } = lab;
  const isUsed =
    [CASES_FILE, MANIFEST, CONFIG_FILE].includes(path) ||
    (hasInputs && path === FILE_LIST) ||
    cases.some(({ input, expected }) => path === input?.path || path === expected?.path) ||
    cases.some(({ otherAnswers }) => otherAnswers?.some((answer) => path === answer.path)) ||
    options.proto?.some(({ name }) => path === name) ||
    cases.some(({ name }) => path === goldenFile(name) || path === goldenFile(name, "digests")) ||
    [...(layout?.files.values() ?? [])].some(({ file }) => path === file);
  return isUsed ? labFile(c, id, path) : null;
}
