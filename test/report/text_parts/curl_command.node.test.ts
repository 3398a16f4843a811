import { expect, test } from "vitest";
import { manualFiles } from "../../../src/build/manual_pages.ts";
import { isLoopback } from "../../../src/report/text_parts/curl_command.ts";

test("only this machine's addresses count as loopback", () => {
  const local = [
    "http://localhost",
    "https://assay.localhost:8443/v1",
    "http://127.0.0.2:8787",
    "http://[::1]:8787/",
  ];
  const remote = [
    "http://localhost.example.org",
    "http://127.0.0.1.example.org",
    "http://notlocalhost",
    "http://example.org/a.localhost",
    "http://[::10]",
    "http://assay:8787",
  ];
  expect([...local, ...remote].filter(isLoopback)).toEqual(local);
});

test("in the served manual, each command that decides a job rejects redirects, once", async () => {
  const pages = [...(await manualFiles("", ""))].filter(([path]) => /(?<!\.\w+)\.txt$/.test(path));
  const blocks = pages.flatMap(([, text]) => String(text).match(/^```[\s\S]*?^```$/gm) ?? []);
  const lines = blocks.flatMap((block) => block.replaceAll("\\\n", "").split("\n"));
  const commands = lines.filter((line) => /curl .*(--fail-with-body|\/post_dumps\.sh)/.test(line));
  expect(commands.length).toBeGreaterThan(5);
  expect(commands.filter((line) => line.split(" -L --max-redirs 0 ").length !== 2)).toEqual([]);
});
