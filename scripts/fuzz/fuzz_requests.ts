import { areEqual } from "../../src/base/bytes.ts";
import { instantiateScenario } from "../../src/labs/define.ts";
import { simulate } from "../../src/labs/expected.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Draws } from "../../src/labs/kernel/draws.ts";
import type { Report } from "../../src/report/schema.ts";
import { randomFiles } from "../worst/random_files.ts";
import { formOf } from "../worst/two_files.ts";
import { binaryFiles } from "./binary_files.ts";

interface FuzzRequest {
  readonly path: string;
  readonly body: Uint8Array<ArrayBuffer>;
  readonly headers: Readonly<Record<string, string>>;
  /**
   * Describes what is wrong with the report, or returns null. Absent if the oracle may reject the
   * body.
   */
  readonly checkReport?: (report: Report) => string | null;
}

interface PublishedDump {
  readonly lab: string;
  readonly scenario: string;
  readonly dump: Uint8Array;
}

function publishedDumps(): PublishedDump[] {
  return LABS.flatMap((lab) =>
    lab.scenarios.map((published) => ({
      lab: lab.id,
      scenario: published.id,
      dump: simulate(instantiateScenario(lab, published)),
    })),
  );
}

const CONTENT_TYPES = [
  "",
  "application/octet-stream",
  "application/json",
  "application/x-www-form-urlencoded",
  "multipart/form-data; boundary=DSE",
  "text/plain",
];
const ODD_HEADERS: readonly Readonly<Record<string, string>>[] = [
  {},
  { "Content-Encoding": "gzip" },
  { "Content-Encoding": "identity" },
  { "Content-Encoding": "br" },
  { "Content-Digest": "sha-256=:AAAA:" },
  { Accept: "text/plain" },
  { Accept: "image/*;q=x, ;;,," },
];

function randomBytes(draws: Draws, length: number): Uint8Array<ArrayBuffer> {
  return Uint8Array.from({ length }, () => draws.below(256));
}

/** Damages a dump: changes, inserts, removes, cuts off or appends bytes, or replaces everything. */
function damage(draws: Draws, dump: Uint8Array): Uint8Array<ArrayBuffer> {
  const at = draws.below(dump.length + 1);
  const chunk = randomBytes(draws, 1 + draws.below(24));
  const [head, tail] = [dump.subarray(0, at), dump.subarray(at)];
  switch (draws.below(6)) {
    case 0:
      return Uint8Array.from([...head, ...chunk, ...tail]);
    case 1:
      return Uint8Array.from([...head, ...tail.subarray(chunk.length)]);
    case 2:
      return Uint8Array.from(head);
    case 3:
      return Uint8Array.from([...dump, ...chunk]);
    case 4:
      return randomBytes(draws, draws.below(600));
    default:
      return Uint8Array.from([
        ...head,
        ...chunk.subarray(0, tail.length),
        ...tail.subarray(chunk.length),
      ]);
  }
}

/** Compares the report with a naive comparison: the verdict, and the first byte that differs. */
function checkVerdict(dump: Uint8Array, body: Uint8Array, report: Report): string | null {
  const common = Math.min(dump.length, body.length);
  const differing = dump.subarray(0, common).findIndex((byte, i) => byte !== body[i]);
  const isLonger = body.length > dump.length;
  const rest = isLonger ? "trailing-bytes" : body.length < dump.length ? "truncated" : "match";
  const verdict = differing >= 0 ? "mismatch" : rest;
  const offset = differing >= 0 ? differing : rest === "match" ? null : common;
  const reportedOffset = report.first_divergence?.offset ?? null;
  if (report.verdict === verdict && reportedOffset === offset) return null;
  return `${report.verdict} at ${reportedOffset}, not ${verdict} at ${offset}`;
}

/**
 * Picks the `diagnosis` parameter. It is usually off, because a diagnosis takes 100 times as long
 * as a comparison, and trying mutations another 10 times as long.
 */
function nextDiagnosis(draws: Draws): string {
  if (draws.below(40) > 0) return "0";
  return draws.below(10) > 0 ? "bugs" : "1";
}

/** Two random files for POST /v1/diff. One form in four is damaged. */
async function nextDiff(draws: Draws): Promise<FuzzRequest> {
  const files = randomFiles(draws, draws.below(2_000));
  const request = new Response(formOf(files));
  const type = request.headers.get("Content-Type") ?? "";
  const form = new Uint8Array(await request.arrayBuffer());
  const attempt = { path: "/v1/diff", headers: { "Content-Type": type } };
  if (draws.below(4) === 0) return { ...attempt, body: damage(draws, form) };
  const isEqual = areEqual(files.expected, files.actual);
  const checkReport = ({ verdict }: Report): string | null =>
    (verdict === "match") === isEqual
      ? null
      : `${verdict}, but the files are ${isEqual ? "equal" : "different"}`;
  // Don't check the report if there is a layout, because a random one may be rejected.
  return { ...attempt, body: form, ...(files.layout === undefined ? { checkReport } : {}) };
}

/**
 * Two binary files for POST /v1/diff. Most are damaged, and half of the requests specify the
 * format. Parsing must not change the bytewise verdict.
 */
async function nextBinaryDiff(draws: Draws): Promise<FuzzRequest> {
  const { format, ...valid } = await binaryFiles(draws);
  const corrupt = (bytes: Uint8Array<ArrayBuffer>) => {
    const at = draws.below(bytes.length + 1);
    if (at === bytes.length || draws.below(2) === 0) return damage(draws, bytes);
    return bytes.with(at, draws.pick([0, 0xff, draws.below(256), (bytes[at] as number) + 1]));
  };
  const expected = draws.below(8) === 0 ? corrupt(valid.expected) : valid.expected;
  const actual =
    draws.below(3) === 0 ? valid.actual : corrupt(draws.pick([expected, valid.actual]));
  const request = new Response(
    formOf({ expected, actual, ...(draws.below(2) === 0 && { as: format }) }),
  );
  const headers = { "Content-Type": request.headers.get("Content-Type") ?? "" };
  const checkReport = (report: Report): string | null => {
    const { verdict, files } = report;
    if (files?.read_as !== "bytes" || files.decoded_from !== undefined) return null;
    const isUnreported = files.recognised_by && !files.differences?.length && !files.faults;
    if (isUnreported) return `${verdict}, but no difference of ${files.format} is reported`;
    return checkVerdict(expected, actual, report);
  };
  return {
    path: "/v1/diff",
    headers,
    body: new Uint8Array(await request.arrayBuffer()),
    checkReport,
  };
}

/**
 * A request to verify a damaged dump. One in four has unusual headers, and may have a JSON-like
 * body instead.
 */
function nextVerify(draws: Draws, publishedDumps: readonly PublishedDump[]): FuzzRequest {
  const { lab, scenario, dump } = draws.pick(publishedDumps);
  const path = `/v1/labs/${lab}/verify?scenario=${scenario}&diagnosis=${nextDiagnosis(draws)}`;
  const body = damage(draws, dump);
  if (draws.below(4) > 0) {
    const headers = { "Content-Type": "application/octet-stream" };
    return { path, body, headers, checkReport: (report) => checkVerdict(dump, body, report) };
  }
  const type = draws.pick(CONTENT_TYPES);
  const json = draws.pick(['{"sha256":"', '{"dump":"', "{", "[[[[", '{"sha256":null}', "\u0000"]);
  const text = Uint8Array.from(new TextEncoder().encode(json + draws.below(1e9)));
  const bytes = type === "application/json" ? text : body;
  const headers = { ...(type !== "" && { "Content-Type": type }), ...draws.pick(ODD_HEADERS) };
  return { path, body: bytes, headers };
}

/** A request for verdicts on published scenarios, with odd parameters or damaged JSON. */
function nextVerdicts(draws: Draws): FuzzRequest {
  const lab = draws.pick(LABS);
  const odd = ["", "0", "1", "-1", "2", "65", "1e3", "0,1", "__proto__", "18446744073709551616"];
  const cases = Array.from({ length: draws.below(4) }, () => {
    const query = [...instantiateScenario(lab, draws.pick(lab.scenarios)).query];
    const changed = draws.below(2 * query.length);
    const pairs = query.map(([name, value], i) => [name, i === changed ? draws.pick(odd) : value]);
    return { parameters: Object.fromEntries(pairs), hash: "0".repeat(64) };
  });
  const json = Uint8Array.from(new TextEncoder().encode(JSON.stringify({ cases })));
  return {
    path: `/v1/labs/${lab.id}/verdicts`,
    body: draws.below(2) === 0 ? json : damage(draws, json),
    headers: { "Content-Type": "application/json", ...draws.pick(ODD_HEADERS) },
  };
}

/**
 * Sends `count` fuzz requests, `parallel` at a time. Returns a message for every 5xx response and
 * wrong result.
 */
export async function sendFuzzRequests(
  url: string,
  draws: Draws,
  count: number,
  parallel: number,
  areAllBinary = false,
): Promise<string[]> {
  const wrong: string[] = [];
  const dumps = publishedDumps();
  let sent = 0;
  const worker = async (): Promise<void> => {
    while (sent < count) {
      const number = sent++;
      const kind = areAllBinary ? 0 : draws.below(10);
      const next = [nextBinaryDiff, nextDiff, nextDiff, nextVerdicts][kind] ?? nextVerify;
      const attempt = await next(draws, dumps);
      const { path, body, headers, checkReport } = attempt;
      const response = await fetch(url + path, { method: "POST", body, headers });
      const text = await response.text();
      if (response.status >= 500) wrong.push(`attempt ${number}: ${response.status} ${text}`);
      const failure = checkReport?.(JSON.parse(text) as Report) ?? null;
      if (failure !== null) wrong.push(`attempt ${number}: ${failure}`);
    }
  };
  await Promise.all(Array.from({ length: parallel }, worker));
  return wrong;
}
