import type { Subject } from "../../../report/links/page_url.ts";
import type { PasteAction } from "../../engine/resolve_paste.ts";
import type { CompareEvent } from "../compare/compare_inputs.ts";
import type { Root } from "../roots.ts";
import { type CallEngine, describeJobError, type Job, jobKey } from "./jobs.ts";
import type { TextResult } from "./read_text.ts";
import type { Site } from "./site.ts";
import type { ChosenRun, DumpInSet, HeldSet, IntakeContext } from "./verify_inputs.ts";

/** A user's action that has to be read before it can change the session. `id` is new each time. */
export type IntakeEvent = { readonly id: string } & (
  | {
      readonly type: "dropped";
      readonly roots: readonly Root[];
      /** Overrides the chosen run. Null has the run recognised. */
      readonly subject?: Subject | null;
    }
  | { readonly type: "pasted"; readonly text: string; readonly action?: PasteAction }
  | {
      readonly type: "opened in set";
      readonly set: HeldSet;
      readonly dump: DumpInSet;
      readonly opensEvents: boolean;
    }
  | { readonly type: "example"; readonly subject: Subject }
  | { readonly type: "example of two files" }
);

export type Intake = IntakeEvent & { readonly context: IntakeContext };

type IntakeResult = TextResult | CompareEvent | { readonly type: "waiting" };
export type IntakeOutcome = Exclude<IntakeResult, { type: "choices" | "waiting" }>;

/** Reads an intake. Refused files take away the old verdict, but refused text changes nothing. */
export function intakeJob(intake: Intake, site: Site): Job<IntakeResult, IntakeOutcome> {
  return {
    key: jobKey("intake", intake.id),
    run: (engine) => read(intake, site, engine),
    toEvent: (result) => (result.type === "choices" || result.type === "waiting" ? null : result),
    ...(intake.type === "dropped" && {
      toFailureEvent: (error) => ({
        type: "submitted",
        run: intake.context.chosen,
        submission: null,
        notice: describeJobError(error),
      }),
    }),
  };
}

/** Loads the readers on demand, because the home page doesn't need them. */
async function read(intake: Intake, site: Site, engine: CallEngine): Promise<IntakeResult> {
  const { id, context } = intake;
  if (intake.type === "example of two files") {
    const { exampleFiles } = await import("../compare/example_files.ts");
    return { type: "compare/opened", id, set: exampleFiles() };
  }
  const readers = await import("./readers.ts");
  switch (intake.type) {
    case "dropped":
      return readers.readDrop(intake.roots, context, site, engine);
    case "pasted":
      return readers.readText(intake.text, intake.action ?? null, context, site, engine);
    case "opened in set":
      return readers.openSetDump(intake.set, intake.dump, intake.opensEvents, site);
    case "example": {
      const { subject } = intake;
      const bytes = await engine("example", { subject });
      // On a run's own page, the example is of the run that the user chose.
      const run: ChosenRun = context.chosen ?? { subject, chooser: "example" };
      return readers.submitFile(await readers.holdFile({ name: "example.bin", bytes }), run);
    }
  }
}
