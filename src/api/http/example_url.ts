import type { Lab } from "../../labs/lab.ts";

/** A working URL that asks for the expected hash of a run, by its parameters. */
export function exampleHashUrl(origin: string, lab: Lab): string {
  const parameters = Object.entries(lab.parameters)
    .filter(([, parameter]) => parameter.required)
    .map(([name, parameter]) => `${name}=${parameter.example}`);
  return `${origin}/v1/labs/${lab.id}/expected?${parameters.join("&")}`;
}
