import { failedOutput } from "../../../src/exam/executions/outputs.ts";

/** Outputs as the verdict receives them, after they have been read and compared. */

export const failing = (kind: string, isDeclined = false) =>
  failedOutput({ kind, message: kind, stderr: "" }, isDeclined);

export const RIGHT = { kind: "given", sha256: "a", isExpected: true };
export const WRONG = { kind: "given", sha256: "b", isExpected: false };
export const UNCOMPARED = { ...RIGHT, isExpected: null };
export const SKIPPED = { kind: "skipped", why: "too long" };
export const DECLINED = failing("refused", true);
export const CRASHED = failing("crashed");
export const REJECTED = failing("rejected", true);
