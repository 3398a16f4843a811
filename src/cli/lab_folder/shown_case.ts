import { join } from "node:path";
import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import { placeField, quoteSides, type ShownFields } from "../../exam/executions/case_sides.ts";
import { findInWorkspace } from "../output/artifact.ts";
import type { CustomLabContext } from "./lab_context.ts";

/** Builds the report fields that show a failing case. Takes the sides of {@link quoteSides}. */
export async function showFailure(
  { lab, folder, settings }: CustomLabContext,
  customCase: CustomCase,
  sides?: Parameters<typeof quoteSides>[3],
): Promise<ShownFields> {
  const { place } = placeField(customCase);
  if (place === undefined) return {};
  const artifact = findInWorkspace(join(folder, place.path));
  const quotes = await quoteSides(lab, settings, customCase, sides);
  return { place, ...quotes, ...(artifact && { artifact }) };
}
