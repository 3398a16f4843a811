import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { REGISTRY } from "../../labs/registry.ts";
import { labNamed } from "../../labs/usual_names.ts";
import { UsageError, warn } from "../arguments/usage.ts";
import { mayServeLab, readEndpoint } from "../oracles/http_oracle.ts";
import { isFile, isFolder } from "../system/files.ts";

/** Returns `lab` if it is a folder, or null. A built-in lab's name wins over a folder's. */
export function labFolderOf(lab: string | undefined): string | null {
  if (lab === undefined || lab === "") return null;
  if (REGISTRY.some(({ id }) => id === lab)) {
    warnOfHiddenFolder(lab);
    return null;
  }
  if (isFolder(lab)) return lab;
  if (!/[\\/]/.test(lab)) return null;
  const issue = existsSync(lab) ? "is a file; expected the lab's folder" : "no such folder";
  throw new UsageError(`--lab ${lab}: ${issue}`);
}

export function hasLabFiles(folder: string): boolean {
  return ["cases.tsv", "lab.yaml", "layout.ksy"].some((file) => isFile(join(folder, file)));
}

/** The id of the built-in lab that `name` means, unless a lab's folder has exactly that name. */
export function localLabId(name: string): string {
  const id = labNamed(REGISTRY, name)?.id ?? name;
  // List the directory, because the file system may ignore letter case.
  return id !== name && hasLabFiles(name) && readdirSync(".").includes(name) ? name : id;
}

/** Applies {@link localLabId} to `--lab`, unless `--endpoint` serves a lab with that name. */
export async function withUsualLabId(words: readonly string[]): Promise<readonly string[]> {
  const option = optionIn(words, "lab");
  if (option?.value === undefined) return words;
  const id = localLabId(option.value);
  if (id === option.value) return words;
  const endpoint = optionIn(words, "endpoint")?.value;
  if (endpoint !== undefined && (await mayServeLab(endpoint, option.value))) return words;
  return words.toSpliced(option.at, option.size, "--lab", id);
}

/** Names already warned about, since a command reads `--lab` several times. */
const warned = new Set<string>();

/** Warns if a built-in lab's name hides a custom lab in the working directory. */
export function warnOfHiddenFolder(id: string): void {
  if (warned.has(id) || !hasLabFiles(id)) return;
  warned.add(id);
  warn(`assay: ${id} means the built-in lab. For the custom lab in ./${id}, pass --lab ./${id}`);
}

/**
 * Finds the lab's folder in a command line, or the URL of a lab that an oracle serves. The URL is
 * given by `--lab`, or made of `--endpoint` and the lab's name.
 */
export function findLabFolder(words: readonly string[]): string | null {
  const lab = optionIn(words, "lab")?.value;
  if (lab !== undefined && isServedLab(lab)) return lab.replace(/\/+$/, "");
  const endpoint = optionIn(words, "endpoint")?.value;
  const isName = !!lab && !/[\\/]/.test(lab) && !REGISTRY.some(({ id }) => id === lab);
  return isName && endpoint !== undefined
    ? `${readEndpoint(endpoint)}${LABS_PATH}${lab}`
    : labFolderOf(lab);
}

/** Every value of `--lab` that is a folder. Unlike {@link findLabFolder}, it never throws or warns. */
export function findLabFolders(words: readonly string[]): string[] {
  return optionValues(words, "lab").filter(
    (lab) => !REGISTRY.some(({ id }) => id === lab) && isFolder(lab),
  );
}

const LABS_PATH = "/v1/labs/";

/** Whether `--lab` is the URL of a served lab: `https://assay.example.org/v1/labs/orchard`. */
export function isServedLab(lab: string): boolean {
  return /^https?:\/\//.test(lab) && lab.includes(LABS_PATH);
}

/**
 * Moves the value of `--lab` to the front, for a command that also takes its lab as the first word.
 */
export function withLabFirst(words: readonly string[]): readonly string[] {
  const option = optionIn(words, "lab");
  if (option === null) return words;
  if (!option.value) throw new UsageError("missing value for --lab");
  const others = words.toSpliced(option.at, option.size);
  if (optionIn(others, "lab") !== null || labNamed(REGISTRY, others[0] ?? "")) {
    throw new UsageError("the lab can only be specified once");
  }
  return [option.value, ...others];
}

/** Finds an option in unparsed arguments: its index, its length in words, and its value. */
export function optionIn(words: readonly string[], name: string) {
  const option = `--${name}`;
  const at = words
    .slice(0, endOfOptions(words))
    .findIndex((word) => word === option || word.startsWith(`${option}=`));
  const word = words[at];
  if (word === undefined) return null;
  return word === option
    ? { at, size: 2, value: words[at + 1] }
    : { at, size: 1, value: word.slice(option.length + 1) };
}

/** Every value of an option in unparsed arguments. */
export function optionValues(words: readonly string[], name: string): string[] {
  const option = optionIn(words, name);
  if (option?.value === undefined) return [];
  return [option.value, ...optionValues(words.slice(option.at + 1), name)];
}

/** The index of `--`, after which a program's flags may follow, or else the length. */
export function endOfOptions(words: readonly string[]): number {
  const end = words.indexOf("--");
  return end < 0 ? words.length : end;
}
