import protobuf, { type AnyNestedObject, type INamespace, type Root } from "protobufjs";
import api from "protobufjs/google/protobuf/api.json" with { type: "json" };
import sourceContext from "protobufjs/google/protobuf/source_context.json" with { type: "json" };
import type from "protobufjs/google/protobuf/type.json" with { type: "json" };
import { LIMITS } from "../../../../base/limits.ts";
import type { Work } from "../../../../base/work.ts";

/**
 * Parses .proto files with protobufjs. Its encoders and decoders, which generate code, are never
 * used.
 */

export interface ProtoFile {
  readonly name: string;
  readonly text: string;
}

export class ProtoError extends Error {}

export interface Definitions {
  readonly root: Root;
  /**
   * The imports that weren't found. Many only declare options, so this is an error only once a type
   * is missing.
   */
  readonly lacking: readonly string[];
}

/** The well-known types that `protobuf.common` lacks. */
const EXTRA_WELL_KNOWN_TYPES = new Map<string, INamespace[]>([
  ["api", [api, type]],
  ["source_context", [sourceContext]],
  ["type", [type]],
]);

/** The well-known types that an import provides, with their names; empty for other imports. */
function wellKnown(path: string): [name: string, json: AnyNestedObject][] {
  const name = /^google\/protobuf\/(\w+)\.proto$/.exec(path)?.[1];
  const files =
    name === undefined ? [] : (EXTRA_WELL_KNOWN_TYPES.get(name) ?? [protobuf.common.get(path)]);
  return files.flatMap((file) =>
    Object.entries((file as typeof api | null)?.nested.google.nested.protobuf.nested ?? {}),
  );
}

/**
 * A root that doesn't resolve extensions. protobufjs would search the whole tree for each one after
 * every message, so declared_schema.ts resolves them instead.
 */
class PlainRoot extends protobuf.Root {
  _handleAdd(): void {}
}

/** Parses a file and all that it imports. Throws a ProtoError. */
export function* parseWithImports(
  main: ProtoFile,
  open: (path: string, from: ProtoFile) => ProtoFile | null,
): Work<Definitions> {
  const root = new PlainRoot();
  const lacking: string[] = [];
  const paths = new Set<string>();
  const files = [main];
  // The loop also visits the files that it adds.
  for (const file of files) {
    const imports = parseInto(root, file);
    yield;
    for (const path of imports) {
      const isKnown = paths.has(path) || wellKnown(path).length > 0;
      paths.add(path);
      if (isKnown) continue;
      const imported = open(path, file);
      if (imported === null) lacking.push(path);
      // Skip a file that was already imported under another path.
      else if (files.every(({ text }) => text !== imported.text)) files.push(imported);
      if (files.length > LIMITS.proto_files) {
        throw new ProtoError(`${main.name} and its imports exceed ${LIMITS.proto_files} files`);
      }
    }
  }
  withProtoErrors(main.name, () => {
    // Add each type once, because some of protobufjs's files repeat types from others.
    for (const [name, json] of [...paths].flatMap(wellKnown)) {
      const scope = root.define("google.protobuf");
      if (scope.get(name) === null) scope.addJSON({ [name]: json });
    }
    // Propagate the syntax or edition to each field. The public `resolveAll` would fail on any
    // missing type.
    (root as unknown as WithFeatures)._resolveFeaturesRecursive();
  });
  return { root, lacking };
}

interface WithFeatures {
  _resolveFeaturesRecursive(): void;
}

/** The paths that a file imports. Throws a ProtoError. */
export function listProtoImports(file: ProtoFile): string[] {
  return parseInto(new PlainRoot(), file);
}

function parseInto(root: Root, { name, text }: ProtoFile): string[] {
  return withProtoErrors(name, () => {
    // protobufjs stores this file name in each definition that it parses.
    Object.assign(protobuf.parse, { filename: name });
    const { imports = [], weakImports = [] } = withGroupsInOneofs(() =>
      protobuf.parse(text, root, { keepCase: true }),
    );
    return [...imports, ...weakImports];
  });
}

/**
 * Works around protobufjs, which adds a group's type to the enclosing oneof and then rejects it.
 * The type belongs to the oneof's message.
 */
function withGroupsInOneofs<Result>(parse: () => Result): Result {
  const { prototype } = protobuf.OneOf;
  const { add } = prototype;
  const groups = new Map<protobuf.Type, protobuf.OneOf>();
  prototype.add = function (part: protobuf.Field | protobuf.Type) {
    if (!(part instanceof protobuf.Type)) return add.call(this, part);
    groups.set(part, this);
    return this;
  };
  try {
    const result = parse();
    for (const [group, oneof] of groups) oneof.parent?.add(group);
    return result;
  } finally {
    prototype.add = add;
  }
}

/**
 * Throws a ProtoError if the file has too many fields. protobufjs takes quadratic time, because it
 * checks each field against all earlier ones in its message.
 */
export function checkSize({ name, text }: ProtoFile, maxFields: number): void {
  const tokens = protobuf.tokenize(text, false);
  const next = () => withProtoErrors(name, () => tokens.next());
  const blocks: ({ fields: number } | undefined)[] = [];
  let [keyword, previous, pairs] = ["", "", 0];
  for (let token = next(); token !== null; token = next()) {
    const block = blocks.at(-1);
    if (token === "}") blocks.pop();
    else if (token === "{" && keyword === "oneof") blocks.push(block);
    else if (token === "{") blocks.push(keyword === "enum" ? undefined : { fields: 0 });
    else if (block && (token === ";" || token === ",")) pairs += block.fields++;
    if (2 * pairs > maxFields ** 2) {
      throw new ProtoError(
        `${name}:${tokens.line}: too many fields; the limit is ${maxFields} in one message, or fewer each in several`,
      );
    }
    [keyword, previous] = [previous, token];
  }
}

/** Turns protobufjs's "illegal token 'x' (a.proto, line 3)" into "a.proto:3: illegal token 'x'". */
function withProtoErrors<Result>(name: string, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    const { message } = error as Error;
    const place = /^(.*) \(line (\d+)\)$/s.exec(message.replace(`(${name}, `, "("));
    const [, parseError = message, line] = place ?? [];
    const reported = parseError.includes("'null'")
      ? "the file ends too early"
      : parseError.slice(0, 200);
    throw new ProtoError(`${name}${line === undefined ? "" : `:${line}`}: ${reported}`);
  }
}
