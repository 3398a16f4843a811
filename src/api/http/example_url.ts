import type { Lab } from "../../labs/lab.ts";

/** Builds an example URL that requests an expected hash by the lab's parameters. */
export function exampleHashUrl(origin: string, lab: Lab): string {
  const parameters = Object.entries(lab.parameters)
    .filter(([, parameter]) => parameter.required)
    .map(([name, parameter]) => `${name}=${parameter.example}`);
  return `${origin}/v1/labs/${lab.id}/expected?${parameters.join("&")}`;
}
