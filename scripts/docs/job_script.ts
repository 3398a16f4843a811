import { CRASH_LINES } from "../../src/base/text/error_output.ts";
import { REGISTRY } from "../../src/labs/registry.ts";

export const JOB_SCRIPT_PATH = "conformance/examples/post_dumps.sh";

const GENERATED_PART = /(?<=^# ---- Generated constants.*\n)[\s\S]*?(?=^# ---- )/m;

/** Updates the constants that the curl job's script shares with Assay's own code. */
export function withGeneratedConstants(script: string): string {
  if (!GENERATED_PART.test(script)) throw new Error(`${JOB_SCRIPT_PATH} has no generated section`);
  const lines = [
    `BUILT_IN_LAB_FORM='^(${REGISTRY.map(({ id }) => id).join("|")})$'`,
    "",
    "# The lines that announce each kind of crash, as patterns for grep.",
    ...Object.entries(CRASH_LINES).map(([kind, patterns]) => {
      const name = kind.replace(/[A-Z]/g, "_$&").toUpperCase();
      return `${name}_LINES="${patterns.join("\n").replace(/["$\\`]/g, "\\$&")}"`;
    }),
  ];
  return script.replace(GENERATED_PART, () => `\n${lines.join("\n")}\n\n`);
}
