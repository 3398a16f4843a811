import { describe, expect } from "vitest";
import { integrationRows } from "../../support/deep.ts";
import { runCli, script, temporaryFolder, write } from "../support.ts";

/** Tests which FIELD of a known-failing list covers which failure in a custom lab. */

const TABLE = "id,hp\n1,5\n2,6\n";
const LONG_NAME = "n".repeat(90);
const users = (tag: string, more = "") =>
  `{"users":[{"id":5,"tags":["a"]},{"id":7,"tags":["${tag}"]},${more}{"id":11,"tags":["d"]}]}`;

/** `digest` is the second step's digest. */
interface Port {
  readonly dump: string;
  readonly digest?: number;
}

describe.each(["an exam", "a cross exam"])("in %s", (kind) => {
  async function examine(correct: Port, wrong: Port, fields: readonly string[]) {
    const folder = temporaryFolder();
    const [good, bad] = [correct, wrong].map(({ dump, digest = 1 }, i) => {
      const digests = `printf '0 %064d\\n1 %064d\\n' 1 ${digest}`;
      const file = write(folder, `${i}.out`, dump);
      return script(
        folder,
        `${i}.sh`,
        `case "$*" in *--digests) ${digests} ;; *) cat ${file} ;; esac`,
      );
    });
    const lab = temporaryFolder();
    write(lab, "cases.tsv", "--n 1\tone\n");
    await runCli(["record", `--lab=${lab}`, `--program=${good}`]);
    const peer = kind === "an exam" ? [] : [`--program=${good}`, "--names=bad,good", "--cross"];
    const accepted: string[] = [];
    let correction: string | undefined;
    for (const field of fields) {
      const list = write(folder, "known.txt", `${peer.length > 0 ? "bad:" : ""}one ${field}\n`);
      const args = [`--lab=${lab}`, `--program=${bad}`, ...peer, `--known-failing=${list}`];
      const { code, stderr } = await runCli(["exam", ...args]);
      if (code === 0) accepted.push(field);
      else correction = stderr.trimEnd().split(" ").at(-1);
    }
    return { accepted, correction };
  }

  integrationRows(kind === "an exam" ? 1 : 0, [
    {
      title: "a table's cell",
      correct: { dump: TABLE },
      wrong: { dump: TABLE.replace("6", "7") },
      accepted: ["line[3].hp", "line[].hp", "line?3"],
      refused: ["line[3].id", "(digests)"],
      correction: "line[3].hp",
    },
    {
      title: "a path that the log's table shortens",
      correct: { dump: `start\n{"a":1}\n{"${LONG_NAME}":6}\n` },
      wrong: { dump: `start\n{"a":1}\n{"${LONG_NAME}":7}\n` },
      accepted: [],
      refused: ["line[2].*"],
      correction: `line[3].${LONG_NAME}`,
    },
    {
      title: "a line of text",
      correct: { dump: "a\nb\n" },
      wrong: { dump: "c\nb\n" },
      accepted: ["line[1]"],
      refused: ["line?1?"],
      correction: "line[1]",
    },
    {
      title: "an element with a key",
      correct: { dump: users("b", '{"id":9,"tags":["c"]},') },
      wrong: { dump: users("x") },
      accepted: ["users[].tags[]", "users[id=7].tags[]"],
      refused: ["users[id=5].tags[]"],
      correction: "users[id=7].tags[0]",
    },
    {
      title: "wrong digests",
      correct: { dump: '{"digests":1}' },
      wrong: { dump: '{"digests":1}', digest: 2 },
      accepted: ["(digests)", "*"],
      refused: ["digests", "*digests*"],
      correction: "(digests)",
    },
    {
      title: "a wrong dump with wrong digests",
      correct: { dump: '{"digests":1}' },
      wrong: { dump: '{"digests":2}', digest: 2 },
      accepted: [],
      refused: ["(digests)"],
      correction: "digests",
    },
  ])("a list can name $title", async ({ correct, wrong, accepted, refused, correction }) => {
    const result = await examine(correct, wrong, [...accepted, ...refused]);
    expect(result).toEqual({ accepted, correction });
  });
});
