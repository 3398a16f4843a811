import { type Block, block } from "../../report/text_parts/block.ts";

interface NamedCommand {
  readonly name: string;
  readonly command: string;
}

/**
 * Says which name stands for which command, if Assay derived a name that doesn't show it.
 * Known-failing lists use these names, so they can't be improved instead.
 */
export function legendBlock(programs: readonly NamedCommand[]): Block {
  // Folders are the natural names for programs that have the same file name.
  const haveSameFile = new Set(programs.map(({ command }) => listFileNames(command)[0])).size === 1;
  const isUnclear = (program: NamedCommand) =>
    /^program-\d+$/.test(program.name) || (!haveSameFile && isOnlyFolder(program));
  const lines = programs.map(({ name, command }) => `${name} is ${command}`);
  return block("names", ...(programs.some(isUnclear) ? lines : []));
}

/**
 * Whether the name is a folder in the command, but not a word of a file name, as in `zab-go.py`.
 */
function isOnlyFolder({ name, command }: NamedCommand): boolean {
  const words = listFileNames(command).flatMap((file) => [file, ...file.split(/[._-]/)]);
  return command.includes(`${name}/`) && !words.includes(name);
}

/** Lists the last part of each path in a command. */
function listFileNames(command: string): string[] {
  const paths = command.split(/[\s'"]+/).filter((word) => word.includes("/"));
  return paths.map((path) => path.slice(path.lastIndexOf("/") + 1));
}
