import { specificationOf } from "../report/links/specification_address.ts";

/** What /llms.txt and the MCP server both tell a coding agent. */

/** `withoutShell` tells an agent that has no shell how to verify a dump. */
export function describeFirstStep(origin: string, withoutShell: string): string {
  return (
    "If you have a shell, start by running `assay exam --lab LAB --program CMD`. " +
    `If Assay isn't installed, download ${origin}/post_dumps.sh and run \`ORACLE=${origin} LAB=LAB PROGRAM=CMD bash post_dumps.sh\`. ` +
    "Add `--suite auto` or `SUITE=auto` only if the program follows Assay's specification rather than the course. " +
    `Without a shell, ${withoutShell}.`
  );
}

/** The plain-text pages that define a correct program. `labs` are the built-in labs' ids. */
export function listSpecifications(
  origin: string,
  labs: readonly string[],
): { readonly title: string; readonly url: string }[] {
  const pages = [
    ["contract", "The program contract"],
    ["kernel", "The rules that the labs share"],
    ...labs.map((id) => [id, `The ${id} specification`] as const),
  ] as const;
  return pages.map(([name, title]) => ({ title, url: `${origin}${specificationOf(name)}.txt` }));
}
