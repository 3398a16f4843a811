import type { Type } from "protobufjs";
import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import type { Work } from "../../base/work.ts";
import type { OptionFile } from "../diff/compare_options.ts";
import type { BinaryFormat } from "../formats/binary/binary_format.ts";
import {
  declaredSchema,
  fullNameOf,
  messagesIn,
} from "../formats/binary/protobuf/declared_schema.ts";
import {
  checkSize,
  listProtoImports,
  ProtoError,
  type ProtoFile,
  parseWithImports,
} from "../formats/binary/protobuf/proto_files.ts";
import { protobufFormat } from "../formats/binary/protobuf.ts";
import { OptionError } from "./option_error.ts";

export interface ParsedProtoOption {
  readonly reader: BinaryFormat;
  /** The file that imports the others. */
  readonly main: OptionFile;
}

const MAX_LISTED_MESSAGES = 20;

/**
 * Builds a reader for the message type `name` from a .proto file and its imports. Throws a Problem
 * if a file or the name is invalid.
 */
export function* parseProtoOption(
  files: readonly OptionFile[],
  name: string | undefined,
  maxFields: number = LIMITS.proto_fields,
): Work<ParsedProtoOption> {
  try {
    for (const file of files) checkSize(file, maxFields);
    const main = yield* findMainFile(files);
    const definitions = yield* parseWithImports(main, (path, from) => {
      if (main.open === undefined) return resolveImport(path, from, files);
      // Import paths are relative to a root, which may be the main file's folder or any ancestor.
      const imported = main.open(`/${path}`, from.name) ?? main.open(path, from.name);
      if (imported !== null) checkSize(imported, maxFields);
      return imported;
    });
    const message = findMessageType(messagesIn(definitions), main, name);
    return { reader: protobufFormat(declaredSchema(message, definitions)), main };
  } catch (error) {
    if (!(error instanceof ProtoError)) throw error;
    throw new Problem("invalid-parameters", [{ parameter: "proto", detail: error.message }]);
  }
}

function* findMainFile(files: readonly OptionFile[]): Work<OptionFile> {
  if (new Set(files.map(({ name }) => name)).size < files.length) {
    throw new ProtoError("two .proto files have the same name; name them by their import paths");
  }
  const unimported = new Set<ProtoFile | null>(files);
  for (const file of files.length > 1 ? files : []) {
    for (const path of listProtoImports(file)) unimported.delete(resolveImport(path, file, files));
    yield;
  }
  const [main, other] = files.filter((file) => unimported.has(file));
  if (main !== undefined && other === undefined) return main;
  const issue = other
    ? `neither ${main?.name} nor ${other.name} is imported`
    : "the .proto files import each other";
  throw new ProtoError(`${issue}; pass one main file and its imports`);
}

/**
 * Resolves an import among the supplied files. Also matches by suffix, because browsers and curl
 * omit folders.
 */
function resolveImport(
  path: string,
  from: ProtoFile,
  files: readonly OptionFile[],
): OptionFile | null {
  const others = files.filter((file) => file !== from);
  return (
    others.find(({ name }) => name === path) ??
    others.find(({ name }) => name.endsWith(`/${path}`) || path.endsWith(`/${name}`)) ??
    null
  );
}

/**
 * Finds a message type by name. The package and outer messages may be omitted if the rest is
 * unambiguous.
 */
function findMessageType(all: readonly Type[], main: ProtoFile, name: string | undefined): Type {
  const mainTypes = all.filter(({ filename }) => filename === main.name);
  const messages = new Set<unknown>(all);
  const ending = `.${name?.replace(/^\./, "")}`;
  const fitting =
    name === undefined
      ? mainTypes.filter(({ parent }) => !messages.has(parent))
      : all.filter(({ fullName }) => fullName.endsWith(ending));
  const messageType =
    fitting.length === 1 ? fitting[0] : fitting.find(({ fullName }) => fullName === ending);
  if (messageType !== undefined) return messageType;
  const listed = [fitting, mainTypes, all].find(({ length }) => length > 0);
  if (listed === undefined) throw new ProtoError(`${main.name} declares no message`);
  const more =
    listed.length > MAX_LISTED_MESSAGES ? ` and ${listed.length - MAX_LISTED_MESSAGES} more` : "";
  const expected = `expected one of ${listed.slice(0, MAX_LISTED_MESSAGES).map(fullNameOf).join(", ")}${more}`;
  if (name === undefined) throw new OptionError("message", null, `is missing; ${expected}`);
  const issue =
    fitting.length > 0 ? "matches several messages" : `is not a message in ${main.name}`;
  throw new OptionError("message", name, `${issue}; ${expected}`);
}
