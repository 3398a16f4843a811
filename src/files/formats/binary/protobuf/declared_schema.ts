import protobuf, { type FieldBase, type ReflectionObject, type Type } from "protobufjs";
import { type Definitions, ProtoError } from "./proto_files.ts";
import { type Message, PROTO_TYPES, type ProtoField, type ProtoType } from "./schema.ts";
import { LEN, tagOf } from "./wire.ts";

const BOOL = new Map([
  [0, "false"],
  [1, "true"],
]);
const SCALARS = new Map(
  Object.entries(PROTO_TYPES).filter(([, { type }]) => type.shape === undefined),
);

/** All messages that the files declare, each before those nested in it. */
export function messagesIn({ root }: Definitions): Type[] {
  return descendantsOf(root).filter((declaration) => declaration instanceof protobuf.Type);
}

/** The name without its leading dot: `shop.Order`. */
export function fullNameOf({ fullName }: ReflectionObject): string {
  return fullName.slice(1);
}

/** The schema of a message and all nested messages. Throws a ProtoError if a type is undeclared. */
export function declaredSchema(top: Type, definitions: Definitions): Message {
  return new SchemaBuilder(definitions).build(top);
}

class SchemaBuilder {
  private readonly lacking: readonly string[];
  private readonly extensions: ReadonlyMap<unknown, FieldBase[]>;
  private readonly messages = new Map<Type, Map<number, ProtoField>>();
  private readonly enums = new Map<unknown, ProtoField["words"] & {}>();

  constructor({ root, lacking }: Definitions) {
    this.lacking = lacking;
    const extensions = descendantsOf(root).filter(
      (declaration) => declaration instanceof protobuf.Field,
    );
    this.extensions = Map.groupBy(extensions, (extension) =>
      resolve(extension.extend ?? "", extension),
    );
  }

  build(top: Type): Message {
    const message = this.messageOf(top);
    // The loop also visits the messages that it adds.
    for (const [type, fields] of this.messages) {
      for (const declared of [...type.fieldsArray, ...(this.extensions.get(type) ?? [])]) {
        const field = this.fieldOf(declared);
        fields.set(tagOf(declared.id, field.kind.wireType), field);
        // Register the packed tag too: parsers accept both encodings, whichever is declared.
        if (field.isRepeated && field.kind.read) fields.set(tagOf(declared.id, LEN), field);
      }
    }
    return message;
  }

  private messageOf(type: Type): Message {
    if (!this.messages.has(type)) this.messages.set(type, new Map());
    return this.messages.get(type) as Message;
  }

  private fieldOf(declared: FieldBase): ProtoField {
    const isExtension = declared.extend !== undefined;
    // Prefer `protoName`, because protobufjs's bundled files have camel-case names.
    const name = isExtension ? `(${fullNameOf(declared)})` : (declared.protoName ?? declared.name);
    const type = this.typeOf(declared.type, declared);
    if (declared instanceof protobuf.MapField) {
      const parts = [
        { name: "key", ...this.typeOf(declared.keyType, declared) },
        { name: "value", ...type },
      ].map(
        (part, i) =>
          [
            tagOf(i + 1, part.kind.wireType),
            { ...part, slot: part.name, isImplicit: true, isInMap: true },
          ] as const,
      );
      return {
        name,
        kind: PROTO_TYPES.message,
        message: new Map(parts),
        isRepeated: true,
        isMap: true,
      };
    }
    const { repeated, hasPresence, delimited, partOf } = declared as protobuf.Field;
    return {
      name,
      ...type,
      ...(delimited && { kind: PROTO_TYPES.group }),
      isRepeated: repeated,
      isImplicit: !hasPresence && !isExtension && type.message === undefined,
      slot: partOf?.name ?? name,
    };
  }

  private typeOf(
    name: string,
    declared: FieldBase,
  ): Pick<ProtoField, "kind" | "message" | "words"> {
    if (name === "bool") return { kind: PROTO_TYPES.bool, words: BOOL };
    if (SCALARS.has(name)) return { kind: SCALARS.get(name) as ProtoType };
    const resolved = resolve(name, declared);
    if (resolved === null) throw this.unknownType(name, declared);
    // protobufjs needs the resolved type to recognise a group.
    declared.resolvedType = resolved;
    if (resolved instanceof protobuf.Type)
      return { kind: PROTO_TYPES.message, message: this.messageOf(resolved) };
    // If several names have the same number, the first wins.
    const words =
      this.enums.get(resolved) ??
      new Map(
        Object.entries(resolved.values)
          .reverse()
          .map(([word, number]) => [number, word]),
      );
    this.enums.set(resolved, words);
    return { kind: PROTO_TYPES.int32, words };
  }

  private unknownType(name: string, declared: FieldBase): ProtoError {
    const { lacking } = this;
    const reason =
      lacking.length === 0 ? "" : `; missing imports: ${lacking.slice(0, 5).join(", ")}`;
    return new ProtoError(
      `${declared.filename}: ${fullNameOf(declared)} has unknown type ${name}${reason}`,
    );
  }
}

/** Finds a type as protoc does: in the innermost scope around `user` that has the name. */
function resolve(name: string, user: ReflectionObject): Type | protobuf.Enum | null {
  const steps = name.split(".").filter((step) => step !== "");
  for (
    let scope: ReflectionObject | null = name.startsWith(".") ? user.root : user.parent;
    scope;
    scope = scope.parent
  ) {
    let resolved: ReflectionObject | null = scope;
    for (const step of steps)
      resolved = resolved instanceof protobuf.Namespace ? resolved.get(step) : null;
    if (resolved instanceof protobuf.Type || resolved instanceof protobuf.Enum) return resolved;
  }
  return null;
}

function descendantsOf(scope: ReflectionObject): ReflectionObject[] {
  if (!(scope instanceof protobuf.Namespace)) return [];
  return scope.nestedArray.flatMap((child) => [child, ...descendantsOf(child)]);
}
