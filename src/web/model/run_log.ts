import type { InputText } from "../../base/text/input_text.ts";

/** Recognises digests or an event log by the first line; null for any other text. */
export function detectRunLog(beginning: InputText): "events" | "digests" | null {
  const [first] = beginning.lines();
  const line = first?.text ?? "";
  if (/^\{.*"kind"\s*:/.test(line)) return "events";
  const isDigest = /^\d+ [0-9a-f]{64}$/i.test(line) || /^\{\s*"step"\s*:.*"sha256"\s*:/.test(line);
  return isDigest ? "digests" : null;
}
