import { describe, expect, test } from "vitest";
import { writeLab } from "../../lab_folder/input_lab.ts";
import { runCli, script, temporaryFolder } from "../../support.ts";

/** What `assay random` prints on stderr while it runs in a custom lab. */

const folder = temporaryFolder();
const lab = writeLab("output: stdout", { "cases.tsv": "-n 1\ta\n" }, "mine");
/** Rejects every number but 7. */
const picky = (name: string) => script(folder, `${name}.sh`, `[ $2 = 7 ] || exit 2; echo ${name}`);
const [a, b] = [picky("a"), picky("b")];

describe.each([
  ["--cross", (first: string) => ["--cross", `--program=${first}`]],
  ["--reference", (first: string) => [`--reference=${first}`]],
])("with %s", (_, optionsFor) => {
  const random = (second: string, more: string[], isTerminal = false) =>
    runCli(["random", `--lab=${lab}`, ...optionsFor(a), `--program=${second}`, ...more], {
      isTerminal,
    });
  const failuresIn = ({ stderr }) => stderr.match(/(?<=^# assay random: first failure: )[^:]*/gm);

  test("progress counts against the whole run", async () => {
    const { stderr } = await random(b, ["--count=70", "--", "-n", "100..9999"], true);
    const counts = Array.from({ length: 70 }, (_, i) => `${i} of 70`);
    expect([...new Set(stderr.match(/\d+ of \d+(?= done)/g))]).toEqual(counts);
  });

  test("the first failure is logged once, and flags that all reject aren't one", async () => {
    const result = await random(b, ["--", "-n", "1..9"]);
    expect([result.code, failuresIn(result)]).toEqual([1, ["mine/-n 7"]]);
  });

  test("nothing is logged if the programs agree or all reject the flags", async () => {
    const result = await random(`env ${a}`, ["--", "-n", "1..9"]);
    expect([result.code, failuresIn(result)]).toEqual([0, null]);
  });

  test("flags that only one program rejects are a failure", async () => {
    const result = await random(script(folder, "lax.sh", "echo a"), ["--", "-n", "7|8"]);
    expect(failuresIn(result)).toEqual(["mine/-n 8"]);
  });
});
