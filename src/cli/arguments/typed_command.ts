import { readFileSync } from "node:fs";
import { basename, delimiter, dirname, join, relative, resolve, sep } from "node:path";
import { shellWord } from "../../base/text/shell_word.ts";
import { withoutLogins } from "../oracles/url_login.ts";

/**
 * Returns how the user invokes Assay, for printed commands: `bin/assay` in a checkout (which sets
 * ASSAY_COMMAND), `npx assay`, or `assay` if it is on the PATH. A package installed elsewhere,
 * usually for one run, gives `npx --package SOURCE assay`.
 */
export function typedCommand(
  { ASSAY_COMMAND, npm_command, PATH = "" }: Readonly<Record<string, string | undefined>>,
  file = "",
): string {
  if (ASSAY_COMMAND !== undefined) return shellWord(ASSAY_COMMAND);
  const isFound = basename(file) !== "assay" || PATH.split(delimiter).includes(dirname(file));
  if (isFound && npm_command === undefined) return "assay";
  const path = relative(process.cwd(), file);
  const source = path.startsWith(`..${sep}`) ? sourceOf(file) : null;
  if (source !== null) return `npx --package ${shellWord(source)} assay`;
  return npm_command === undefined ? shellWord(path) : "npx assay";
}

/**
 * Where npm installed the package from: a file, a URL, or a scoped name. Null if the source is
 * unknown, or is the plain name `assay`, which doesn't belong to this project on npm.
 */
function sourceOf(file: string): string | null {
  const folder = resolve(dirname(file), "../..");
  let dependencies: Readonly<Record<string, unknown>>;
  try {
    dependencies =
      JSON.parse(readFileSync(join(folder, "package.json"), "utf8")).dependencies ?? {};
  } catch {
    return null;
  }
  const name =
    Object.keys(dependencies).find((dependency) => /^(@[^/]+\/)?assay$/.test(dependency)) ??
    "assay";
  const source = dependencies[name];
  if (typeof source !== "string") return null;
  if (!source.includes(":")) return name === "assay" ? null : `${name}@${source}`;
  if (source.startsWith("npm:")) return source.slice("npm:".length);
  // Keep the user in `git+ssh://git@host`, which is no secret.
  if (/^(git\+)?https?:/.test(source)) return withoutLogins(source);
  if (!source.startsWith("file:")) return source;
  const path = relative(process.cwd(), resolve(folder, source.slice("file:".length)));
  // npm would take `ci/assay.tgz` for a repository on GitHub, so the path needs `./`.
  return path.startsWith("..") ? path : `./${path}`;
}
