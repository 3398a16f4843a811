import { CASES_FILE, type CustomLab, needsRecording } from "../../../custom_labs/custom_lab.ts";
import { searchedPatterns } from "../../../custom_labs/inputs/choose_inputs.ts";
import { readConfig } from "../../../custom_labs/lab_config.ts";
import { CONFIG_FILE, LAYOUT_FILE, readLabText } from "../../../custom_labs/lab_files.ts";

/**
 * Builds the table rows that let a test detect changed files and new inputs. `used` has the cases'
 * files, and `table` is the table's own path.
 */
export async function watchedFileRows(
  { files, cases }: CustomLab,
  used: readonly string[],
  table: string,
): Promise<string[][]> {
  const remedy = cases.some(needsRecording) ? "run assay record" : "run assay export --lab FOLDER";
  const { patterns } = readConfig(await readLabText(files, CONFIG_FILE));
  const list = patterns?.list ? [patterns.list] : [];
  const checked = new Set([CASES_FILE, CONFIG_FILE, LAYOUT_FILE, ...list, ...used]);
  const rows: string[][] = [];
  for (const path of checked) {
    const bytes = await files.read(path);
    if (bytes !== null) rows.push(["file", path, String(checksum(bytes)), remedy]);
  }
  // Inputs that come from a list file need no patterns: adding one changes that file's checksum.
  if (patterns === null || patterns.list !== null) return rows;
  const searched = searchedPatterns(patterns);
  const watchedPaths = new Set([table, ...(files.list?.(searched).paths ?? [])]);
  const unused = [...watchedPaths].filter((path) => !checked.has(path) && !/[\t\r\n]/.test(path));
  return [
    ...rows,
    ...unused.sort().map((path) => ["unused", path]),
    ...searched.map(({ text }) => ["pattern", text, remedy]),
  ];
}

/**
 * A checksum that is simple to port, as Rust and C++ have no standard hash. Skips carriage returns,
 * which git may add.
 */
function checksum(bytes: Uint8Array): number {
  return bytes.reduce(
    (sum, byte) => (byte === 0x0d ? sum : (Math.imul(sum, 65599) + byte) >>> 0),
    1,
  );
}
