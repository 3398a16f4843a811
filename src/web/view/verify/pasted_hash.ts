import type { LabPreview, ServedPreview } from "../../../report/exam/lab_previews.ts";
import type { Subject } from "../../../report/page_url.ts";
import { runJob } from "../../engine/client.ts";
import type { TerminalOutput } from "../../model/terminal_output.ts";

/** A hash to check. `subject` is null if no command came with it. */
export interface PastedHash {
  readonly sha256: string;
  readonly subject: Subject | null;
}

export function lookUpFlags(text: string, lab: LabPreview | ServedPreview) {
  return runJob("hash_of_flags", { lab: "total" in lab ? lab : lab.id, text });
}

/** Finds the run that printed a hash. Throws a user-facing error if its command is invalid. */
export async function resolvePastedHash(
  { sha256, command, isAmbiguous }: TerminalOutput,
  lab: LabPreview | ServedPreview,
): Promise<PastedHash> {
  if (isAmbiguous) throw new Error("Found several runs. Paste only one command and its hash.");
  return { sha256, subject: command === null ? null : (await lookUpFlags(command, lab)).subject };
}
