import { LIMITS } from "../../base/limits.ts";
import { splitAs } from "../../base/pasted/encodings.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import type { CompareOptions } from "../diff/compare_options.ts";
import type { BinaryFormat } from "../formats/binary/binary_format.ts";
import { formatIn } from "./field_selection.ts";
import { OptionError } from "./option_error.ts";

const PROTOBUF = "protobuf";

/**
 * If a .proto file is given, builds its reader and sets the format to protobuf. The parser is
 * imported on demand.
 */
export async function withProto(
  options: CompareOptions,
  runContext?: RunContext,
): Promise<{ readonly options: CompareOptions; readonly reader: BinaryFormat | null }> {
  const { proto = [], message, layout = [], lab } = options;
  if (proto.length === 0) {
    if (message === undefined) return { options, reader: null };
    throw new OptionError("message", message, "needs a .proto file that declares it");
  }
  if (layout.length > 0 || lab !== undefined || (formatIn(options.as) ?? PROTOBUF) !== PROTOBUF) {
    const other = layout.length > 0 ? "a layout" : lab === undefined ? "another format" : "a lab";
    throw new OptionError("proto", null, `can't be combined with ${other}`);
  }
  const { parseProtoOption } = await import("./proto_option.ts");
  const maxFields = runContext?.isServed ? LIMITS.served_proto_fields : LIMITS.proto_fields;
  const { main, reader } = await runInSlices(
    parseProtoOption(proto, message, maxFields),
    runContext,
  );
  const { encoding } = splitAs(options.as);
  const as = encoding === undefined ? PROTOBUF : `${encoding},${PROTOBUF}`;
  return { options: { ...options, as, proto: [main] }, reader };
}
