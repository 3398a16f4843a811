import { mkdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { temporaryFolder, write } from "../support.ts";

export type Files = Readonly<Record<string, string | Uint8Array>>;

/** Writes a lab whose lab.yaml has `config` after the version. Returns its folder. */
export function writeLab(config: string, files: Files, id = "suite"): string {
  return writeFolder({ "lab.yaml": `assay: 1\n${config}\n`, ...files }, id);
}

export function writeFolder(files: Files, name = "files"): string {
  const folder = join(temporaryFolder(), name);
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    write(folder, path, content);
  }
  return folder;
}

export const PATTERNS = "input: ok/**/*.in\nexpected: ok/**/*.out\nrejected: bad/*.in";
export const ODD_NAME = `ok/_up/it's "é" $HOME #1 %41+&?:*`;
const BINARY = Uint8Array.of(0, 255, 13, 10, 0);

/** A suite for {@link COPY}. */
export const FILES: Files = {
  [`${ODD_NAME}.in`]: BINARY,
  [`${ODD_NAME}.out`]: BINARY,
  "ok/empty.in": "",
  "ok/empty.out": "",
  "bad/no.in": "no",
};

/** A script that prints its file argument or stdin, but rejects input containing "no". */
export const COPY = `copy=$0.$$; cat "$@" >"$copy" && ! grep -q no "$copy" && cat "$copy"`;

/** Ways for a program to exit, and whether each counts as rejecting the input. */
export const EXIT_CASES = [
  ...[1, 2].map((code) => [`exit ${code}`, true] as const),
  ...[3, 124, 126, 127, 139, 255].map((code) => [`exit ${code}`, false] as const),
  ["kill -9 $$", false] as const,
  ["echo 'signal: killed' >&2; exit 1", false] as const,
  ["echo 'make: *** [run] Error 1' >&2; exit 2", true] as const,
  // The wrapper's line must survive the truncation of a long stderr.
  ["seq 9999 >&2; echo 'make: *** [run] Error 139' >&2; exit 2", false] as const,
];

/** A lab with cases inside a JSON file. Both `a` and `b` are right in its first case. */
export const SEVERAL_ANSWERS: [config: string, files: Files] = [
  "files: s.json\ncases: tests[]\nname: name\ninput: in\nexpected: out[]\nrejected: error",
  {
    "s.json": JSON.stringify({
      tests: [
        { name: "either", in: "a", out: ["a", "b"] },
        { name: "only", in: "x", out: ["x"] },
        { name: "bad", in: "no", error: true },
      ],
    }),
  },
];
