import { expect, test } from "vitest";
import { mergeManifest } from "../../../src/custom_labs/golden/merge_manifest.ts";

const entry = (name: string, digit = "0", flags = "-n 1") =>
  `"${name}": ${JSON.stringify({ flags, size_bytes: 1, sha256: digit.repeat(64) })}`;
const conflict = (ours: string, theirs: string, ancestor = "") =>
  `<<<<<<< HEAD\n${ours}\n${ancestor}=======\n${theirs}\n>>>>>>> side\n`;
const manifest = (cases: string, header = "") => `{"assay": 1,\n${header}"cases": {\n${cases}}}\n`;

/** Git lengthens the markers of a conflict within the common ancestor. */
const NESTED = "||||||| merged\n<<<<<<<<< one\nx\n=========\ny\n>>>>>>>>> two\n";

test.each([
  ["new cases", conflict(entry("a"), entry("b")), "a b", []],
  ["an ancestor", conflict(entry("a"), entry("b"), `||||||| base\n${entry("c")}\n`), "a b", []],
  ["a conflicted ancestor", conflict(entry("a"), entry("b"), NESTED), "a b", []],
  ["an empty side", conflict("", entry("b")), "b", []],
  ["respelled flags", conflict(entry("a"), entry("a", "0", "-n '1'")), "a", []],
  ["different hashes", conflict(entry("a"), `${entry("a", "1")}, ${entry("b")}`), "a b", ["a"]],
])(
  "a conflict with %s is merged, whatever the size of its markers",
  (_, cases, names, disputed) => {
    const withLongerMarkers = cases.replace(/^[<|=>]/gm, (sign) => sign.repeat(26));
    for (const text of [cases, withLongerMarkers]) {
      const merged = mergeManifest(manifest(text));
      expect([[...merged.cases.keys()].sort().join(" "), merged.disputed]).toEqual([
        names,
        disputed,
      ]);
    }
  },
);

test("a table is inferred if either side says so", () => {
  const line = '"table": "inferred",';
  for (const header of [conflict(line, ""), conflict("", line)])
    expect(mergeManifest(manifest(entry("a"), header)).table).toBe("inferred");
});

test.each([conflict(entry("a"), `${entry("b")},`), `<<<<<<< HEAD\n${entry("a")}`])(
  "a conflict with an invalid side is left to the user: %#",
  (cases) => expect(() => mergeManifest(manifest(cases))).toThrow("resolve it by hand"),
);

test.each([
  ["1", "1", "1"],
  ["1", "2", undefined],
  ["1", undefined, undefined],
])("sides that replaced the hashes %s and %s merge, and keep %s", (ours, theirs, kept) => {
  const side = (digit?: string) =>
    entry("a").replace("{", digit ? `{"previous_sha256": "${digit.repeat(64)}",` : "{");
  const { cases, disputed } = mergeManifest(manifest(conflict(side(ours), side(theirs))));
  expect([cases.get("a").previous_sha256, disputed]).toEqual([kept?.repeat(64), []]);
});
