import { UsageError } from "../../arguments/usage.ts";
import { askGdb, gdbArguments } from "./ask_gdb.ts";
import type { ProgramStruct } from "./data_type.ts";

const MARK = "assay-answer ";

/**
 * Runs inside gdb, and prints the struct NAME as a ProgramStruct in JSON. It is a string so that
 * the CLI bundle includes it. It reads only types: probing for Rust enum tags would crash gdb 13.
 */
const SCRIPT = `
import gdb, json

STRUCTS = (gdb.TYPE_CODE_STRUCT, gdb.TYPE_CODE_UNION)
POINTERS = (gdb.TYPE_CODE_PTR, gdb.TYPE_CODE_REF, gdb.TYPE_CODE_RVALUE_REF, gdb.TYPE_CODE_METHODPTR)
INTEGERS = (gdb.TYPE_CODE_INT, gdb.TYPE_CODE_CHAR, gdb.TYPE_CODE_BOOL)

def is_signed(t):
    return t.code != gdb.TYPE_CODE_BOOL and int(gdb.Value(-1).cast(t)) < 0

def is_only_declared(t):
    t = t.strip_typedefs()
    if t.code == gdb.TYPE_CODE_ARRAY:
        return is_only_declared(t.target())
    if t.sizeof > 0 or t.code not in STRUCTS + (gdb.TYPE_CODE_ENUM,) or t.fields():
        return False
    return t.code == gdb.TYPE_CODE_ENUM or "incomplete" in str(gdb.Value(b"0", t))

def is_tag(field):
    return field.artificial and field.name is None

def count_variants(t, fields):
    types = [f.type for f in fields if f.bitpos == 0 and f.type.sizeof == t.sizeof]
    return len([one for one in types if (one.name or "").startswith("%s::" % t.name)])

def is_nullable_pointer(t, fields):
    held = [one.type for f in fields if not is_tag(f) for one in f.type.fields()]
    return len(fields) == 3 and len(held) == 1 and held[0].code in POINTERS and held[0].sizeof == t.sizeof

def describe_struct(t, name):
    # Static members have no bitpos, and that of a virtual base is None.
    fields = [f for f in t.fields() if hasattr(f, "bitpos")]
    has_tag = any(is_tag(f) for f in fields)
    if has_tag and is_nullable_pointer(t, fields):
        return {"kind": "pointer"}
    # gdb may leave out the tag of a Rust enum.
    lacks_tag = not has_tag and t.code == gdb.TYPE_CODE_STRUCT and count_variants(t, fields) > 1
    members, unplaced = [], ["its tag"] if lacks_tag else []
    for f in fields:
        if f.bitpos is None or is_only_declared(f.type):
            unplaced.append(f.name or str(f.type))
            continue
        own = "tag" if is_tag(f) else "" if f.is_base_class else f.name or ""
        members.append({"name": own, "offsetBits": f.bitpos, "widthBits": f.bitsize or None, "type": describe(f.type)})
    kind = "union" if has_tag or lacks_tag or t.code == gdb.TYPE_CODE_UNION else "struct"
    return {"kind": kind, "name": name, "members": members, "unplaced": unplaced}

def describe_kind(t, name):
    if t.code in STRUCTS:
        return describe_struct(t, name)
    if t.code in POINTERS:
        return {"kind": "pointer"}
    if t.code == gdb.TYPE_CODE_ARRAY:
        element = describe(t.target())
        return {"kind": "array", "count": t.sizeof // (element["size"] or 1), "element": element}
    if t.code == gdb.TYPE_CODE_ENUM and t.sizeof <= 8:
        values = [{"name": f.name.split("::")[-1], "value": str(f.enumval)} for f in t.fields()]
        return {"kind": "enum", "name": name, "isSigned": is_signed(t), "values": values}
    if t.code in INTEGERS and t.name == "char" and t.sizeof == 1:
        return {"kind": "char", "isSigned": is_signed(t)}
    if t.code in INTEGERS and t.sizeof in (1, 2, 4, 8):
        return {"kind": "signed" if is_signed(t) else "unsigned"}
    if t.code == gdb.TYPE_CODE_FLT and t.sizeof in (4, 8):
        return {"kind": "float"}
    return {"kind": "opaque", "what": "of type %s" % t}

def describe(given):
    t = given.strip_typedefs().unqualified()
    return dict(describe_kind(t, t.name or given.name or ""), size=t.sizeof)

def find(name):
    for lookup in (gdb.lookup_type, lambda n: gdb.lookup_type("struct " + n), lambda n: gdb.parse_and_eval(n).type):
        try:
            t = lookup(name)
        except RuntimeError:
            continue
        if t.strip_typedefs().code == gdb.TYPE_CODE_STRUCT and not is_only_declared(t):
            return describe(t)
    return None

try:
    found = find(NAME)
    is_little = "little endian" in gdb.execute("show endian", to_string=True)
    is_struct = found is not None and found["kind"] == "struct"
    answer = {"struct": {"type": found, "isLittleEndian": is_little} if is_struct else None}
except Exception as error:
    answer = {"error": str(error)}
print(MARK + json.dumps(answer))
`;

type GdbReply = { readonly struct: ProgramStruct | null } | { readonly error: string };

/** Asks gdb's Python API for a struct. null if the program has none of this name. */
export function structFromPython(
  program: string,
  name: string,
): ProgramStruct | null | "no Python" {
  // A JSON string is also a valid Python literal.
  const [script, mark, type] = [SCRIPT, MARK, name].map((text) => JSON.stringify(text));
  const command = `python exec(${script}, {"MARK": ${mark}, "NAME": ${type}})`;
  const lines = askGdb(gdbArguments(program, [command]))?.split("\n");
  const line = lines?.find((outputLine) => outputLine.startsWith(MARK));
  if (line === undefined) return "no Python";
  const answer = JSON.parse(line.slice(MARK.length)) as GdbReply;
  if ("error" in answer) throw new UsageError(`gdb can't describe ${name}: ${answer.error}`);
  return answer.struct;
}
