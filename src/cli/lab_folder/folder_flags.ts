import { join } from "node:path";
import { CONFIG_FILE, LAYOUT_FILE } from "../../custom_labs/lab_files.ts";
import { givenValues } from "../../files/diff/compare_options.ts";
import type { Invocation } from "../arguments/usage.ts";
import { isAbsent } from "../system/files.ts";
import { labFolderOf, optionIn } from "./lab_option.ts";

/**
 * Replaces `--lab FOLDER` with flags for the lab's layout and options, limited to `optionNames`.
 * The lab needs no cases.
 */
export async function withOptionsOfFolder(
  call: Invocation,
  optionNames: readonly string[] = ["layout"],
): Promise<Invocation> {
  const option = optionIn(call.args, "lab");
  const folder = labFolderOf(option?.value);
  if (option === null || folder === null) return call;
  const flags = !isAbsent(join(folder, CONFIG_FILE))
    ? await configFlags(folder)
    : [{ name: "layout", word: `--layout=${join(folder, LAYOUT_FILE)}` }];
  // As in an exam, --ignore adds to the lab's list, and any other flag replaces the lab's.
  const words = flags
    .filter(
      ({ name }) => optionNames.includes(name) && (name === "ignore" || !optionIn(call.args, name)),
    )
    .map(({ word }) => word);
  return { ...call, args: call.args.toSpliced(option.at, option.size, ...words) };
}

/** A lab's layout and options as words of a command line. */
async function configFlags(folder: string): Promise<{ name: string; word: string }[]> {
  const { openLabFolder } = await import("./open_folder.ts");
  const { layout, options } = await openLabFolder(folder);
  // Pass only the main files: the command resolves their imports.
  const files = {
    layout: layout ? [{ name: layout.main.file, text: layout.text }] : [],
    proto: options.proto?.slice(0, 1),
  };
  const flags = givenValues({ ...options, ...files }).map(([{ name, kind }, value]) => ({
    name,
    word: `--${name}=${kind === "file" ? join(folder, value) : value}`,
  }));
  return options.details ? [...flags, { name: "details", word: "--details" }] : flags;
}
