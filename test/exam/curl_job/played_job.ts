import { hash } from "node:crypto";
import { PostedSuite } from "../../../src/exam/curl_job/posted_suite.ts";
import type { Answer } from "../verdict/drawn_program.ts";

export function postedExecution({ code = 0, stdout = "", stderr = "", standsFor }: Answer) {
  const bytes = Buffer.from(stdout);
  const head = Buffer.from(bytes.toString("latin1", 0, 80).split("\0")[0], "latin1");
  return {
    code,
    stderr,
    output: { sha256: hash("sha256", bytes), size: bytes.length, head, ...standsFor },
  };
}

function pick<T>(all: Map<string, T>, names: readonly string[]) {
  return new Map(names.map((name) => [name, all.get(name)]));
}

/**
 * Follows the instructions from `examine` as the curl job does, but calls `program` instead of
 * starting a process.
 */
export async function playJob(
  program: (flags: string, isPerturbed?: boolean) => Answer | Promise<Answer>,
  examine,
) {
  const [executions, outputs, notes] = [new Map(), new Map(), new Map()];
  let files = new Map();
  /** For each request, the names of the outputs that it posts in full. */
  const posts: string[][] = [];
  for (let requests = 1; requests < 20; requests++) {
    const posted = new PostedSuite({ program: "program", executions, files, notes }, true);
    posts.push([...files.keys()]);
    const result = await examine(posted);
    if (!posted.isPending) return { result, requests, posts };
    for (const { name, flags, isPerturbed } of posted.instructions.runs.values()) {
      const answer = await program(flags, isPerturbed);
      outputs.set(name, Buffer.from(answer.stdout ?? ""));
      executions.set(name, postedExecution(answer));
      if (answer.code === 124) break;
    }
    for (const [name, word] of posted.instructions.notes) notes.set(name, word);
    for (const names of posted.instructions.parts) {
      const part = new PostedSuite(
        {
          program: "program",
          executions: pick(executions, names),
          files: pick(outputs, names),
          notes: new Map(),
          isPart: true,
        },
        true,
      );
      await examine(part);
      for (const [name, word] of part.instructions.notes) notes.set(name, word);
    }
    files = pick(outputs, [...posted.instructions.sends]);
  }
  throw new Error("the job doesn't end");
}
