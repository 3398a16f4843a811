import { join } from "node:path";
import { BRIEF } from "../efforts.ts";
import { ROOT, run, runCli } from "../support.ts";

/**
 * Runs a program through `assay exam` or the curl job. `oracle` is a function because the URL isn't
 * known until the server starts. The job logs `request` to stderr for each curl call.
 */
export function routesOf(LAB: string, oracle: () => string, cwd?: string) {
  return {
    exam: (program: string, suite: string, ...required: string[]) =>
      runCli(
        [
          "exam",
          `--lab=${LAB}`,
          `--suite=${suite}`,
          `--program=${program}`,
          ...required.map((name) => `--require=${name}`),
        ],
        { effort: BRIEF, cwd },
      ),
    job: (PROGRAM: string, SUITE: string, REQUIRE = "") =>
      run(
        "bash",
        [
          "-c",
          'curl() { echo request >&3; env curl "$@"; }; . "$0"',
          join(ROOT, "conformance/examples/post_dumps.sh"),
        ],
        { env: { ORACLE: oracle(), LAB, PROGRAM, SUITE, REQUIRE } },
      ),
  };
}

/** The lines of a report under a label. */
export function linesAt(label: string, report: string): string[] {
  const [, text] = new RegExp(`^ {0,2}${label} +(.*(\\n {10}.*)*)`, "m").exec(report) ?? [];
  return text?.split(/\n +/) ?? [];
}
