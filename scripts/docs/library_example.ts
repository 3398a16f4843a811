import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";

/** The page with an example for the library, followed by the example's output. */
export const LIBRARY_PAGE = "docs/reference/library.md";

const EXAMPLE = /^```ts\n(?<code>.*?)^```\n(?<between>.*?)^```text\n(?<printed>.*?)^```$/ms;

/** The example and its documented output. Throws an Error if the page has none. */
export function exampleOf(page: string): { readonly code: string; readonly printed: string } {
  const { code, printed } = EXAMPLE.exec(page)?.groups ?? {};
  if (code === undefined || printed === undefined) {
    throw new Error(`${LIBRARY_PAGE} has no example; expected a ts block followed by a text block`);
  }
  return { code, printed };
}

/** Reruns the page's example against the library's source, and updates the output on the page. */
export function updateExampleOutput(page: string): string {
  const { code } = exampleOf(page);
  const library = pathToFileURL(join(PROJECT_ROOT, "src/library.ts")).href;
  const folder = mkdtempSync(join(tmpdir(), "assay-library-"));
  try {
    const file = join(folder, "example.mts");
    writeFileSync(file, code.replace('from "assay"', `from ${JSON.stringify(library)}`));
    const printed = execFileSync(process.execPath, [file], { encoding: "utf8" });
    return page.replace(
      EXAMPLE,
      (_, example: string, between: string) =>
        `\`\`\`ts\n${example}\`\`\`\n${between}\`\`\`text\n${printed}\`\`\``,
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
}
