import { joinList } from "../../base/text/lists.ts";
import { capitalise } from "../../base/text/sentences.ts";
import type { Finding, Stall } from "../../diagnose/findings.ts";
import type { Lab } from "../../labs/lab.ts";
import type { StallDocument } from "../schema.ts";
import { type Block, block, prose } from "../text_parts/block.ts";
import { describeAffectedPart } from "./mutation_messages.ts";
import { describeSteps } from "./step_messages.ts";

/** Describes a stalled run (diagnose/dump/stall.ts): what is known, and where its bug may be. */

export function stallDocument(lab: Lab, stall: Stall, findings: readonly Finding[]): StallDocument {
  const state = describeState(lab, stall);
  return {
    fact: stall.examCase ? `In scenario ${stall.examCase}, ${state}` : capitalise(state),
    places: rankPlaces(lab, findings),
  };
}

function describeState({ step_name }: Lab, { steps, otherScenario }: Stall): string {
  if (steps.includes(-1)) return "every node is in its initial state";
  const earlier = steps.length > 0 && `the correct state ${describeSteps(steps, step_name)}`;
  const other = otherScenario !== null && `the expected dump for ${otherScenario}`;
  return `the dump equals ${[earlier, other].filter(Boolean).join(", and ")}`;
}

/** Lists the parts of a program that the mutations change, those with the most mutations first. */
function rankPlaces(lab: Lab, findings: readonly Finding[]): string[] {
  const counts = new Map<string, number>();
  for (const { changes, changes_total } of findings) {
    for (const change of changes) {
      const place = describeAffectedPart(lab, change);
      // A finding lists only its first mutations, so each stands for a share of the total.
      counts.set(place, (counts.get(place) ?? 0) + changes_total / changes.length);
    }
  }
  return [...counts].sort(([, a], [, b]) => b - a).map(([place]) => place);
}

const LISTED_PLACES = 5;

export function stallBlocks(stall: StallDocument | undefined): Block[] {
  if (stall === undefined) return [];
  const places = [...stall.places.slice(0, LISTED_PLACES), "the handling of flags", "other code"];
  return [
    block("evidence", prose(`${stall.fact}.`)),
    block("suspect", prose(`The cause may be in ${joinList(places, "or")}.`)),
  ];
}
