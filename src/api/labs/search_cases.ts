import { LIMITS } from "../../base/limits.ts";
import { textIn } from "../../base/pasted/read_pasted.ts";
import { requiredOutput } from "../../custom_labs/cases/case_output.ts";
import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import { commandsFor } from "../../custom_labs/check/check_served.ts";
import { expectationOf, readListedFile } from "../../custom_labs/custom_lab.ts";
import { inputHref } from "../../custom_labs/inputs/input_cases.ts";
import { expectsFolder } from "../../custom_labs/sample_dump.ts";
import type { LabWithSource } from "../../custom_labs/served/lab_source.ts";
import { idInLab } from "../../labs/parts/suite.ts";
import type { CaseMatches } from "../../report/links/case_matches.ts";

/**
 * Finds the cases whose name or title has every word of `search`, ignoring case. Those with exactly
 * that name or title come first.
 */
export async function searchCases(
  lab: LabWithSource,
  search: string,
  origin: string,
): Promise<CaseMatches> {
  const findNamed = (wanted: string) => lab.cases.find(({ name }) => name === wanted);
  const named = findNamed(search) ?? findNamed(idInLab(lab, search));
  const words = idInLab(lab, search).toLowerCase().split(/\s+/);
  const titled = lab.cases.filter(({ place }) => search !== "" && place?.title.trim() === search);
  const withWords = lab.cases.filter(({ name, place }) => {
    const text = `${name} ${place?.title ?? ""}`.toLowerCase();
    return words.every((word) => text.includes(word));
  });
  const matches = [...new Set([...(named ? [named] : []), ...titled, ...withWords])];
  return {
    total: matches.length,
    cases: matches.slice(0, LIMITS.found_cases).map(listCase),
    named: named ? await describeCase(lab, named, origin) : null,
  };
}

function listCase({ name, place, isRejected = false }: CustomCase) {
  return { name, title: place?.title ?? "", is_rejected: isRejected };
}

async function describeCase(lab: LabWithSource, testCase: CustomCase, origin: string) {
  const { input, flags } = testCase;
  const program = lab.source?.lab.program ?? "PROGRAM";
  const expected = expectationOf(lab, testCase);
  const wantsHash = expected?.size_bytes === null && requiredOutput(program, testCase) !== "dump";
  const isShown = input !== undefined && input.size_bytes <= LIMITS.page_input_bytes;
  const text = isShown ? textIn(await readListedFile(lab.files, input)) : null;
  const commands = commandsFor(
    { origin, lab, testCase },
    0,
    await expectsFolder(lab, testCase.name),
  );
  return {
    ...listCase(testCase),
    command: wantsHash
      ? `${program} ${flags}`
      : (commands.program?.replace(/^PROGRAM/, program) ?? ""),
    sha256: expected?.sha256 ?? null,
    input: input ? { href: inputHref(lab.id, input), size_bytes: input.size_bytes, text } : null,
  };
}
