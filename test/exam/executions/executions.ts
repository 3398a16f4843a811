import { type CaseKind, classifyRunFailure } from "../../../src/exam/executions/ending.ts";
import { type Execution, HEAD_BYTES } from "../../../src/exam/executions/outputs.ts";

/** Builds executions as the runners report them. A string stands for its Latin-1 bytes. */

export const HASH = "ab".repeat(32);
export const OTHER_HASH = "cd".repeat(32);
export const DUMP = "\x01\x02\x03\0state";
export const USAGE = "usage: kvctl --seed N --ops N --keys N --scenario NAME\n".repeat(2);
export const SANITIZER = "==7==ERROR: AddressSanitizer: heap-buffer-overflow\n";

export const goPanic = (why: string) => `panic: ${why}\n\ngoroutine 1 [running]:\n`;
export const traceback = (why: string) => `Traceback (most recent call last):\n${why}\n`;

export function bytesOf(text: string): Uint8Array {
  return Uint8Array.from(text, (character) => character.charCodeAt(0));
}

export function exited(code: number, stdout = "", stderr = "", caseKind: CaseKind = {}): Execution {
  const ending = { code, signal: null };
  const trouble = classifyRunFailure(ending, stderr, caseKind);
  const output = { stdout: bytesOf(stdout), size: stdout.length };
  return trouble
    ? { kind: "trouble", trouble, ending, ...output }
    : { kind: "output", stderr, ...output };
}

export const printed = (stdout: string) => exited(0, stdout);

/** Keeps what the curl job posts at first: the size, and the start up to the first NUL. */
export function truncated(execution: Execution, sha256?: string): Execution {
  const head = execution.stdout.subarray(0, HEAD_BYTES);
  const stdout = head.includes(0) ? head.subarray(0, head.indexOf(0)) : head;
  return { ...execution, stdout, sha256 };
}

/** An execution that the runner ended, or couldn't start. */
export function stopped(kind: string): Execution {
  return { kind: "trouble", trouble: { kind, message: kind, stderr: "" } };
}

/** Reduces an output to what decides a case, such as `given`, `crashed` or `declined refused`. */
export function summarize(output): string | undefined {
  if (output?.kind !== "failed") return output?.kind;
  return `${output.isDeclined ? "declined " : ""}${output.failure.kind}`;
}
