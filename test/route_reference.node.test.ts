import { expect, test } from "vitest";
import { routeReference } from "../scripts/docs/route_reference.ts";
import { DECLARED_ENDPOINTS } from "../src/api/routes/index.ts";
import { LABS } from "../src/labs/index.ts";

const PAGE = routeReference();
const [, ...SECTIONS] = PAGE.split(/^## /m);

const codeIn = (text = "") => [...text.matchAll(/`([^`]+)`/g)].map(([, word]) => word);
const listed = (section: string, label: string) =>
  codeIn(section.split("\n").find((line) => line.startsWith(`- **${label}:**`)));
const rowNames = (text: string) => [...text.matchAll(/^\| `([^`]+)` \|/gm)].map(([, name]) => name);
const sectionOf = (title: string) => SECTIONS.find((one) => one.startsWith(`${title}\n`)) ?? "";

test("expected and verify come first", () => {
  expect(SECTIONS.slice(0, 2).map((section) => codeIn(section)[0])).toEqual([
    "GET /v1/labs/{lab}/expected",
    "POST /v1/labs/{lab}/verify",
  ]);
});

test.each(DECLARED_ENDPOINTS)(
  "$operationId lists exactly its formats and parameters, and each is explained",
  ({ summary, takes, query: { format, ...others } }) => {
    const section = sectionOf(summary);
    const names = Object.keys(others);
    expect(listed(section, "Formats").toSorted()).toEqual(format?.type.values?.toSorted() ?? []);
    expect(listed(section, "Parameters")).toEqual(takes === "state" ? ["after", ...names] : names);
    const explained = rowNames(section + sectionOf("Shared parameters and headers"));
    expect(explained).toEqual(expect.arrayContaining(names));
  },
);

test.each(LABS)("each parameter of $id stands once", ({ id, parameters }) => {
  const tables = sectionOf("Scenarios")
    .split(/^### /m)
    .filter((part) => new RegExp(`^Parameters of .*\\b${id}\\b`).test(part));
  expect(tables.flatMap(rowNames).toSorted()).toEqual(Object.keys(parameters).toSorted());
});

test("no two sections have the same heading, so each link has one target", () => {
  const headings = PAGE.match(/^#+ .*/gm) ?? [];
  expect(headings).toEqual([...new Set(headings)]);
});
