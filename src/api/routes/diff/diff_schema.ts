import * as z from "zod";
import {
  COMPARE_OPTIONS,
  type CompareOption,
  describeOption,
} from "../../../files/diff/compare_options.ts";

function partOf(option: CompareOption) {
  const schemas = {
    flag: z.enum(["0", "1"]),
    text: z.string(),
    list: z.array(z.string()),
    file: z.array(z.file()),
  };
  return schemas[option.kind].optional().describe(describeOption(option));
}

/** The form of POST /v1/diff, for the OpenAPI document. */
export const formSchema = z
  .strictObject({
    expected: z.file().describe("The expected dump"),
    actual: z.file().describe("The dump to check"),
  })
  .extend(Object.fromEntries(COMPARE_OPTIONS.map((option) => [option.name, partOf(option)])))
  .meta({ id: "DiffSubmission" });
