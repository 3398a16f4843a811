import { expect, test } from "vitest";
import { withSectionLink } from "../../src/report/diagnosis/section_link.ts";

const ORIGIN = "https://oracle.test";
const LINK = `${ORIGIN}/specification/zab#canonical-dump`;
const CITED = 'zab.md, "Canonical dump"';

test.each([
  [`check     See ${CITED}.`, 10],
  [`  shows in  ${CITED}`, 12],
  [`          the layout: ${CITED}`, 10],
  [`The layout is in ${CITED}.`, 0],
])("the link stands below the text of %j", (line, indent) => {
  const log = withSectionLink(`FAILED\n${line}\nrule      kv.md, "State"\n`, ORIGIN);
  expect(log.split("\n")).toEqual([
    "FAILED",
    line,
    " ".repeat(indent) + LINK,
    'rule      kv.md, "State"',
    "",
  ]);
});

test.each(["MATCH\n", `rule      ${CITED}\n          ${ORIGIN}/specification/zab#Commit.2\n`])(
  "%j needs no link",
  (log) => {
    expect(withSectionLink(log, ORIGIN)).toBe(log);
  },
);
