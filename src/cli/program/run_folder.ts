import { join } from "node:path";
import { addCleanUp } from "../system/clean_up.ts";
import { makeTemporaryFolder, removeTemporaryFolder } from "../system/temporary_folder.ts";
import { stopPrograms } from "./process/launcher.ts";

/** A temporary folder for a program's files. It is created on first use, and removed even on a signal. */
export class RunFolder {
  private readonly prefix: string;
  private folder: string | undefined;
  private removeCleanUp: (() => Promise<void>) | undefined;

  constructor(prefix: string) {
    this.prefix = prefix;
  }

  pathOf(name: string): string {
    this.removeCleanUp ??= addCleanUp(() => {
      // Kill the programs first, or they could write their files again.
      stopPrograms();
      this.removeFiles();
    });
    this.folder ??= makeTemporaryFolder(this.prefix);
    return join(this.folder, name);
  }

  async remove(): Promise<void> {
    this.removeFiles();
    await this.removeCleanUp?.();
  }

  private removeFiles(): void {
    if (this.folder !== undefined) removeTemporaryFolder(this.folder);
  }
}
