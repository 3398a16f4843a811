import { type CustomLab, expectationOf } from "../../custom_labs/custom_lab.ts";
import { knownScenario } from "../../custom_labs/served/case_parameters.ts";
import { findExportSource } from "../../custom_labs/served/lab_source.ts";
import type { Exam } from "../exam.ts";

/** Finds which cases of an exported lab still have their published hashes. */
export async function findPublishedCases(lab: CustomLab): Promise<Pick<Exam, "exported_from">> {
  const source = await findExportSource(lab);
  if (source === null) return {};
  const kept = source.scenarios.map(({ id, sha256 }) => {
    const alike = lab.ownCases.filter((other) => expectationOf(lab, other)?.sha256 === sha256);
    return { id, name: alike.find(({ flags }) => knownScenario(source, flags)?.published)?.name };
  });
  const unchanged = kept.flatMap(({ name }) => name ?? []);
  const changed = kept.filter(({ name }) => name === undefined).map(({ id }) => id);
  return { exported_from: { lab: source.id, unchanged, changed } };
}
