import { visibleWord } from "../../report/text_parts/visible.ts";
import { type Invocation, UsageError } from "../arguments/usage.ts";

/** The user's `assay record` command, extended to replace the cases that match `globs`. */
export function updateCommand(
  { assay, args }: Pick<Invocation, "assay" | "args">,
  ...globs: readonly string[]
): string {
  const updates = globs.flatMap((glob) => ["--update", glob]);
  return [assay, "record", ...[...args, ...updates].map(visibleWord)].join(" ");
}

/** Rejects `--update` without a value. Defaulting to all cases could overwrite wanted dumps. */
export function rejectBareUpdate(call: Invocation): void {
  const args = call.args.filter((word, i) => {
    const hasValue = call.args[i + 1]?.startsWith("--") === false;
    return word !== "--update" || hasValue;
  });
  if (args.length === call.args.length) return;
  const command = updateCommand({ ...call, args }, "*");
  throw new UsageError(
    `--update needs a case's name or a pattern. To replace all cases: ${command}`,
  );
}
