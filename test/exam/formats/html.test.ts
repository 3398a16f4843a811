import { SaxesParser } from "saxes";
import { describe, expect, test } from "vitest";
import { HTML, htmlOfReport } from "../../../src/exam/formats/html.ts";
import { summarizeReport } from "../../../src/report/report_summary.ts";
import { escapeHtml } from "../../../src/report/text_parts/html_document.ts";
import {
  EXAMS,
  examOf,
  examWithEveryOutcome,
  hostileExam,
  mismatch,
  reportOn,
  withPayload,
} from "../exams.ts";

/**
 * Parses HTML strictly. Returns its element names, its link targets, and the attribute names of all
 * elements except links.
 */
function read(html: string) {
  const names = new Set<string>();
  const links: string[] = [];
  const attributes = new Set<string>();
  const parser = new SaxesParser();
  parser.on("error", (error) => {
    throw error;
  });
  parser.on("opentag", (tag) => {
    names.add(tag.name);
    if (tag.name === "a") links.push(String(tag.attributes["href"]));
    else for (const name of Object.keys(tag.attributes)) attributes.add(name);
  });
  // Close meta and br, so that an XML parser accepts the file.
  parser.write(html.replace("<!doctype html>", "").replace(/<(meta|br)([^>]*)>/g, "<$1$2/>"));
  parser.close();
  return { names, attributes, links };
}

const ACTING = /^(script|img|iframe|object|embed|form|input|button|link|svg|base)$/;

describe("a report as one HTML file", () => {
  test.each(EXAMS)(
    "%s: is well formed, contains nothing active, and only links to our web UI",
    async (_, make) => {
      const html = HTML.render(await make());
      const { names, attributes, links } = read(html);
      const ownLink = /^https?:\/\/[\w.:-]+\/(#verify\?lab=|specification\/\w+#)/;
      expect(links.filter((link) => !ownLink.test(link))).toEqual([]);
      expect([...names].filter((name) => ACTING.test(name))).toEqual([]);
      expect([...attributes].filter((name) => /^(on|src|href|style)/.test(name))).toEqual([]);
      expect(html).toContain(`content="default-src 'none'; style-src 'unsafe-inline'"`);
      expect(html).toMatch(/[^\n]\n$/);
    },
  );

  test("shows a program's name, output and dump as text", async () => {
    expect(HTML.render(await hostileExam())).not.toContain("<script>alert");
    const html = htmlOfReport(await reportOn(withPayload("<b>&'")), `"><script>`);
    expect(html).toContain("&lt;b&gt;&amp;&#39;");
    expect(html).not.toContain("<b>&");
    expect(html).toContain("<title>Assay: &quot;&gt;&lt;script&gt;</title>");
  });

  test("has the verdict, the field, both values, the bytes and the command to reproduce them", () => {
    const html = htmlOfReport(mismatch, "zab/D");
    for (const part of [
      "MISMATCH: Your dump first differs at byte 33 (0x21)",
      "node 0, last_committed.epoch is 0, expected 1",
      "lab zab, scenario D",
      mismatch.expected.sha256,
      mismatch.actual.sha256,
      "propose-no-try-commit",
      "./YOUR_PROGRAM --seed 1 --nodes 1 --rounds 200 --proposals 5 --dump | ",
    ]) {
      expect(html).toContain(part);
    }
    expect(html).toMatch(/00000020 +- 00 01 .*\+ 00 00 .* \^\^/);
  });

  test("links a cause's rule to its specification section if the oracle's URL is known", () => {
    const linksWith = (page: string | null) => {
      const [first] = mismatch.diagnosis?.findings ?? [];
      if (first === undefined || mismatch.diagnosis === null) throw new Error("nothing was found");
      const changes = [{ of: "layout", section: 'zab.md, "Node state"', sentence: "It is short." }];
      const findings = [{ ...first, certainty: "reproduces", bug: null, changes }];
      const diagnosis = { ...mismatch.diagnosis, findings };
      const reproduce = { ...mismatch.reproduce, page };
      return read(htmlOfReport({ ...mismatch, diagnosis, reproduce }, "zab/D")).links;
    };
    const page = "https://assay.example/#verify?lab=zab&scenario=D";
    const rule = "https://assay.example/specification/zab#Node-state";
    expect(linksWith(page)).toEqual([page, rule]);
    expect(linksWith("https://other.example/login#verify?lab=zab")).toEqual([]);
    expect(linksWith(null)).toEqual([]);
  });

  test("only links to our own web UI", () => {
    const linked = (page: string) => {
      const reproduce = { ...mismatch.reproduce, page };
      return read(htmlOfReport({ ...mismatch, reproduce }, "zab/D")).links.length > 0;
    };
    expect(linked("https://assay.example/#verify?lab=zab&scenario=D&dump=RFM_-w&at=29")).toBe(true);
    expect(linked("http://127.0.0.1:8787/#compare?files=7Y8x-_")).toBe(true);
    for (const other of [
      "javascript:alert(1)",
      "https://assay.example/login#verify?lab=zab",
      "https://user@assay.example/#verify?lab=zab",
      'https://assay.example/#verify?lab="><b',
      "https://assay.example/#verify?lab=zab\nnext",
    ]) {
      expect(linked(other)).toBe(false);
    }
  });

  test("has every cause with its fix", () => {
    const html = htmlOfReport(mismatch, "zab/D");
    const { causes } = summarizeReport(mismatch);
    expect(causes.length).toBeGreaterThan(1);
    for (const { fix } of causes) expect(html).toContain(escapeHtml(fix));
  });

  test("lists all cases of an exam in a table, and shows failed ones in full", async () => {
    const html = HTML.render(await examWithEveryOutcome());
    for (const id of ["A", "B", "C", "D", "E", "F", "short"]) expect(html).toContain(`zab/${id}<`);
    expect(html).toContain("SIGSEGV");
    expect(html).toContain("zab/Z");
  });

  test("of an empty exam doesn't look like a pass", () => {
    const html = HTML.render(examOf([]));
    expect(html).toContain("no case was examined");
    expect(html).not.toContain('class="verdict match"');
  });
});

test("only a report's hex rows are kept from wrapping", () => {
  const html = htmlOfReport(mismatch, "zab/A");
  expect(html.match(/<pre class="told hex"><span>\w+/g)).toEqual([
    expect.stringMatching(/0{6}..$/),
  ]);
});
