import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LIMITS } from "../../base/limits.ts";
import type { RecordedCase } from "../../diagnose/recorded/read_cases.ts";
import type { Trouble } from "../../report/exam/exam.ts";
import { runProgram } from "./program.ts";
import { badOutput } from "./program_feed.ts";

/** Stands in a command for the path of the file that the program writes its dump to. */
const PLACE = "{dump}";
/** The file in commands that a reader repeats. */
const SHOWN_FILE = "dump.bin";

type Flags = Pick<RecordedCase, "flags">;

/** A user's own program, for a lab in a folder. It may print more than a built-in lab's program may. */
export class OwnProgram {
  readonly command: string;
  /** Whether it writes its dump to a file, not to standard output. */
  readonly writesFile: boolean;
  private readonly timeoutMilliseconds: number;

  constructor(command: string, timeoutMilliseconds: number) {
    this.command = command;
    this.writesFile = command.includes(PLACE);
    this.timeoutMilliseconds = timeoutMilliseconds;
  }

  /** Its dump of a case: the final one, or that after a step. An empty one is trouble. */
  async dump(one: Flags, after: number | null = null): Promise<Buffer | Trouble> {
    const dump = await this.run(this.dumpFlags(one, after), writtenDump);
    if (!Buffer.isBuffer(dump) || dump.length > 0) return dump;
    return badOutput(
      this.writesFile
        ? "the program wrote an empty dump"
        : `the program printed nothing with ${outputFlag(after)}; expected its dump`,
    );
  }

  /** What it prints for a case with --digests. */
  listing({ flags }: Flags): Promise<Buffer | Trouble> {
    return this.run(words(flags, "--digests"));
  }

  /** The command with which a reader gets {@link dump}. */
  dumpCommand(one: Flags, after: number | null = null): string {
    return words(this.command.replaceAll(PLACE, SHOWN_FILE), this.dumpFlags(one, after));
  }

  /** The command with which a reader gets {@link listing}. */
  digestsCommand({ flags }: Flags): string {
    return words(this.command, flags, "--digests");
  }

  /** A command with a file says by itself that a dump is wanted, so `--dump` isn't added. */
  private dumpFlags({ flags }: Flags, after: number | null): string {
    return this.writesFile && after === null ? flags : words(flags, outputFlag(after));
  }

  /** Returns what it prints. If it writes a file, and `read` is given, returns what that finds there. */
  private async run(args: string, read?: typeof writtenDump): Promise<Buffer | Trouble> {
    const folder = this.writesFile ? mkdtempSync(join(tmpdir(), "assay-dump-")) : null;
    try {
      const path = join(folder ?? "", SHOWN_FILE);
      const program = this.command.replaceAll(PLACE, path);
      const timed = { program, timeoutMilliseconds: this.timeoutMilliseconds };
      const ended = await runProgram(timed, args, LIMITS.file_bytes);
      if (ended.kind === "trouble") return ended.trouble;
      return folder === null || read === undefined ? ended.stdout : read(path);
    } finally {
      if (folder !== null) rmSync(folder, { recursive: true, force: true });
    }
  }
}

export function outputFlag(after: number | null): string {
  return after === null ? "--dump" : `--dump-after ${after}`;
}

function words(...parts: readonly string[]): string {
  return parts.filter((part) => part !== "").join(" ");
}

/** The dump that a program wrote: a file, or the files of a folder, each after a line with its name and size. */
function writtenDump(path: string): Buffer | Trouble {
  const tooLarge = badOutput(`the program wrote more than ${LIMITS.file_bytes} bytes`);
  const found = statSync(path, { throwIfNoEntry: false });
  if (found === undefined) {
    return badOutput(`the program wrote no file at ${PLACE}; expected its dump there`);
  }
  if (!found.isDirectory()) return found.size > LIMITS.file_bytes ? tooLarge : readFileSync(path);
  const files = filesIn(path);
  if (files.length === 0) {
    return badOutput(`the folder that the program wrote at ${PLACE} is empty`);
  }
  const size = files.reduce((sum, file) => sum + statSync(join(path, file)).size, 0);
  if (size > LIMITS.file_bytes) return tooLarge;
  return Buffer.concat(
    files.flatMap((file) => {
      const bytes = readFileSync(join(path, file));
      return [Buffer.from(`== ${file}, ${bytes.length} bytes\n`), bytes, Buffer.from("\n")];
    }),
  );
}

/** All files below a folder, in an order that depends on their names alone. */
function filesIn(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => statSync(join(folder, name)).isFile())
    .map((name) => name.replaceAll("\\", "/"))
    .sort((a, b) => (a < b ? -1 : 1));
}
