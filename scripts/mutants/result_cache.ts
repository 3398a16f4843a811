import { createHash } from "node:crypto";
import {
  appendFileSync,
  existsSync,
  globSync,
  mkdirSync,
  readFileSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import type { Lab } from "../../src/labs/lab.ts";

/**
 * Caches the results of a long computation by scenario flags, in a file in `build/suites`, so that
 * an interrupted run can resume. The cache is discarded if the sources or inputs have changed.
 */
export class ResultCache<T extends object> {
  private readonly file: string;
  private readonly known = new Map<string, T>();

  /** `inputs` has everything that the results depend on besides the lab's simulation. */
  constructor(lab: Lab, name: string, inputs: unknown) {
    this.file = join(PROJECT_ROOT, "build/suites", `${lab.id}.${name}.jsonl`);
    mkdirSync(dirname(this.file), { recursive: true });
    const key = keyOf(lab, inputs);
    const text = existsSync(this.file) ? readFileSync(this.file, "utf8") : "";
    const [first, ...lines] = text.split("\n");
    // The last line may be incomplete if the computation was stopped.
    const validLines = first === key ? lines.filter((line) => line.endsWith("}")) : [];
    for (const line of validLines) {
      const { flags, found: result }: { flags: string; found: T } = JSON.parse(line);
      this.known.set(flags, result);
    }
    writeFileSync(this.file, [key, ...validLines, ""].join("\n"));
  }

  /** The cached result for these flags. On a miss, calls `find` and stores its result. */
  getOrCompute(flags: string, find: () => T): T {
    const known = this.known.get(flags);
    if (known !== undefined) return known;
    const result = find();
    appendFileSync(this.file, `${JSON.stringify({ flags, found: result })}\n`);
    return result;
  }
}

/** A hash of the inputs and of all sources of the lab's simulation and mutations. */
function keyOf({ id }: Lab, inputs: unknown): string {
  const hash = createHash("sha256").update(JSON.stringify(inputs));
  const files = globSync(
    [
      "src/base/*.ts",
      "src/labs/kernel/*.ts",
      "src/dumps/layout/*.ts",
      "src/build/*.ts",
      "src/labs/{.,parts,cluster}/*.ts",
      `src/labs/${id}/*.ts`,
    ],
    { cwd: PROJECT_ROOT },
  );
  for (const file of files.sort()) hash.update(readFileSync(join(PROJECT_ROOT, file)));
  return hash.digest("hex");
}
