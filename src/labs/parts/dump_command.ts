/** The command line that makes a program print its final dump, or the dump after step `after`. */
export function dumpCommand(command: string, after: number | null): string {
  return `${command} ${after === null ? "--dump" : `--dump-after ${after}`}`;
}

/** Like {@link dumpCommand}, redirected to a file, which the other suggested commands read. */
export function dumpToFileCommand(
  command: string,
  after: number | null = null,
  file = "dump.bin",
): string {
  return `${dumpCommand(command, after)} > ${file}`;
}
