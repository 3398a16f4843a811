import * as fc from "fast-check";

/** A number or a pointer inside a struct. `path` is the same in C++ and in a layout. */
interface Leaf {
  readonly path: string;
  readonly kind: "number" | "bits" | "pointer";
}

const NUMBERS = ["short", "unsigned short", "int", "long long", "float", "double", "Word", "Turn"];
const BYTES = ["char", "unsigned char", "bool"];
const POINTERS = ["void *", "Link", "Callback"];

const PRELUDE = `#include <cstddef>
#include <cstdio>
#include <cstring>
typedef unsigned Word;
enum class Turn : short { Left = -1, Right = 1 };
struct Node { int value; };
typedef Node *Link;
typedef void (*Callback)(int);
`;

/**
 * Generates a C++ program whose struct `All` holds `count` random structs. The program prints each
 * leaf's kind, path, and offset and width in bits. Offsets come from offsetof; a bit field is
 * located by setting its bits.
 */
export async function randomStructs(seed: number, count: number): Promise<string> {
  const numbers = await fc.sample(fc.noBias(fc.nat(9999)), { seed, numRuns: 60 * count });
  const below = (limit: number) => (numbers.pop() as number) % limit;
  const pick = <T>(list: readonly T[]) => list[below(list.length)] as T;
  const structs: { name: string; leaves: Leaf[]; ancestors: string[] }[] = [];
  const source = [PRELUDE];
  let ids = 0;

  const member = (): [string, Leaf[]] => {
    const id = `m${ids++}`;
    const leaf = (kind: Leaf["kind"], path = id): Leaf => ({ kind, path });
    const small = structs.filter(({ leaves }) => leaves.length < 12);
    const inner =
      small.length > 0 ? pick(small) : { name: "Node", leaves: [leaf("number", "value")] };
    const within = (outer: string) =>
      inner.leaves.map(({ kind, path }) => leaf(kind, `${outer}.${path}`));
    const both = [`${id}[0]`, `${id}[1]`];
    return pick<() => [string, Leaf[]]>([
      () => [`${pick(NUMBERS)} ${id};`, [leaf("number")]],
      () => [`${pick(BYTES)} ${id};`, [leaf("number")]],
      () => [`${pick(BYTES.slice(0, 2))} ${id}[${1 + below(9)}];`, [leaf("number")]],
      () => [`${pick(POINTERS)} ${id};`, [leaf("pointer")]],
      () => [`${pick(["int", "unsigned", "long long"])} ${id} : ${1 + below(20)};`, [leaf("bits")]],
      () => [`int : ${1 + below(9)}; short ${id} : ${1 + below(9)};`, [leaf("bits")]],
      () => [`${pick(NUMBERS)} ${id}[2];`, both.map((path) => leaf("number", path))],
      () => [`union { int whole; char part; } ${id};`, [leaf("number")]],
      () => [
        `struct { int : 8; short x; } ${id}[2];`,
        both.map((path) => leaf("number", `${path}.x`)),
      ],
      () => [`${inner.name} ${id};`, within(id)],
      () => [`${inner.name}_t ${id}[2];`, both.flatMap(within)],
    ])();
  };

  source.push("typedef Node Node_t;");
  for (let i = 0; i < count; i++) {
    const name = `S${i}`;
    const ancestors = [name];
    const bases = [];
    for (let left = Math.min(i, below(3)); left > 0; left--) {
      const base = pick(structs);
      // Inheriting from the same base twice would make its members ambiguous.
      if (
        base.leaves.length > 20 ||
        base.ancestors.some((ancestor) => ancestors.includes(ancestor))
      )
        continue;
      bases.push(base);
      ancestors.push(...base.ancestors);
    }
    const members = Array.from({ length: below(5) }, member);
    // A constructor lets derived structs use the padding at the end.
    const extra = pick(["", "", `${name}() {}`, `virtual void f${i}() {}`]);
    const packed = below(5) === 0 ? "__attribute__((packed)) " : "";
    const head = bases.length > 0 ? ` : ${bases.map((base) => base.name).join(", ")}` : "";
    source.push(
      `struct ${packed}${name}${head} { ${extra} ${members.map(([text]) => text).join(" ")} };`,
      `typedef ${name} ${name}_t;`,
    );
    const leaves = [...bases.flatMap((base) => base.leaves), ...members.flatMap(([, own]) => own)];
    structs.push({ name, leaves, ancestors });
  }

  const prints = structs.flatMap(({ name, leaves }) =>
    leaves.map(
      ({ kind, path }) => `${kind === "bits" ? "BITS" : "BYTES"}(${kind}, in${name}.${path})`,
    ),
  );
  return `${source.join("\n")}
struct All { ${structs.map(({ name }) => `${name} in${name};`).join(" ")} } all;
void findBits(const char *path) {
  size_t first = 0, width = 0;
  for (size_t i = 8 * sizeof all; i-- > 0;) if (((unsigned char *)&all)[i / 8] >> i % 8 & 1) first = i, width++;
  printf("bits %s %zu %zu\\n", path, first, width);
}
#define BYTES(kind, path) printf(#kind " " #path " %zu %zu\\n", 8 * offsetof(All, path), 8 * sizeof all.path);
#define BITS(kind, path) memset(&all, 0, sizeof all); all.path = -1; findBits(#path);
int main() {
printf("%zu\\n", sizeof all);
${prints.join("\n")}
}
`;
}
