import { assumedCapabilities, NO_SETTINGS } from "../../exam/executions/capabilities.ts";
import { planSuite } from "../../exam/plan/plan_suite.ts";
import { requestSuite } from "../../exam/plan/suite_request.ts";
import type { Lab } from "../../labs/lab.ts";
import { autoSuiteIn, type SuiteCase, suiteCases } from "./cases.ts";

/** Chooses the cases that a suite gives a program whose only optional flags are the required ones. */
export async function chooseAssumedCases(
  lab: Lab,
  suite: string,
  settings = NO_SETTINGS,
): Promise<SuiteCase[]> {
  const auto = await autoSuiteIn(lab, suite);
  const request = await requestSuite(lab, auto, auto?.cases ?? suiteCases(lab, suite), settings);
  return [...planSuite(request, assumedCapabilities(settings)).keys()];
}
