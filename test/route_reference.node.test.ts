import { expect, test } from "vitest";
import * as z from "zod";
import { listFields } from "../scripts/docs/route_fields.ts";
import { routeReference } from "../scripts/docs/route_reference.ts";
import { DECLARED_ENDPOINTS } from "../src/api/routes/index.ts";
import { LABS } from "../src/labs/index.ts";
import { anchorOfHeading } from "../src/report/links/specification_address.ts";

const PAGE = routeReference();
const [, ...SECTIONS] = PAGE.split(/^## /m);

const codeIn = (text = "") => [...text.matchAll(/`([^`]+)`/g)].map(([, word]) => word);
const listed = (section: string, label: string) =>
  codeIn(section.split("\n").find((line) => line.startsWith(`- **${label}:**`)));
const rowNames = (text: string) => [...text.matchAll(/^\| `([^`]+)` \|/gm)].map(([, name]) => name);
const sectionOf = (title: string) =>
  SECTIONS.find((section) => section.startsWith(`${title}\n`)) ?? "";

test("the route reference begins with expected and verify", () => {
  expect(SECTIONS.slice(0, 2).map((section) => codeIn(section)[0])).toEqual([
    "GET /v1/labs/{lab}/expected",
    "POST /v1/labs/{lab}/verify",
  ]);
});

test.each(DECLARED_ENDPOINTS)(
  "$operationId lists exactly its formats and parameters, and each is explained",
  ({ method, path, takes, query: { format, ...others } }) => {
    const section = sectionOf(`\`${method} ${path.replace(/:(\w+)/g, "{$1}")}\``);
    const names = Object.keys(others);
    expect(listed(section, "Formats").toSorted()).toEqual(format?.type.values?.toSorted() ?? []);
    const linked = listed(section, "Parameters");
    const described = section.match(/(?<=^- \*\*Parameter `)\w+/gm) ?? [];
    if (takes === "state") names.push("after");
    expect([...linked, ...described].toSorted()).toEqual(names.toSorted());
    const shared = rowNames(sectionOf("Scenarios") + sectionOf("Shared parameters and headers"));
    expect(shared).toEqual(expect.arrayContaining(linked));
  },
);

test.each(DECLARED_ENDPOINTS.filter(({ path }) => path !== "/mcp"))(
  "$operationId takes the request headers that the page states once for all routes",
  ({ method, headers = {}, responses }) => {
    expect(Object.keys(headers)).toEqual([
      ...(method === "POST" ? ["Content-Encoding", "Content-Digest"] : []),
      ...(responses[200]?.headers?.ETag ? ["If-None-Match"] : []),
    ]);
  },
);

test.each(LABS)("each parameter of $id is listed once", ({ id, parameters }) => {
  const tables = sectionOf("Scenarios")
    .split(/^### /m)
    .filter((part) => new RegExp(`^Parameters for .*\\b${id}\\b`).test(part));
  expect(tables.flatMap(rowNames).toSorted()).toEqual(Object.keys(parameters).toSorted());
});

test("anchors are unique", () => {
  const anchors = [...PAGE.matchAll(/^#+ (.*)/gm)].map(([, title = ""]) => anchorOfHeading(title));
  expect(anchors).toEqual([...new Set(anchors)]);
});

test("every body field has a type and a description", () => {
  expect(sectionOf("`POST /v1/lab-files`")).toContain("| `paths` | string[] |");
  expect(PAGE.match(/^.*\| (any)? \|.*$/gm)).toBeNull();
});

test("field types come from the schemas, and a field in both JSON and a form is listed once", () => {
  const testCase = z
    .object({ exit: z.int().describe("Exit code").nullish() })
    .meta({ id: "TestCase" });
  const json = z.object({
    cases: z.array(testCase).optional(),
    of: z.enum(["dump", "digest"]).default("dump"),
    hashes: z.array(z.string().nullable()),
    dump: z.string().describe("The dump"),
  });
  expect(listFields([json, z.object({ dump: z.file() })])).toEqual([
    { name: "cases", types: ["object[]"], description: "" },
    { name: "cases[].exit", types: ["integer", "null"], description: "Exit code" },
    { name: "of", types: ['`"dump"`', '`"digest"`'], description: "" },
    { name: "hashes", types: ["(string or null)[]"], description: "" },
    { name: "dump", types: ["string", "file"], description: "The dump" },
  ]);
});
