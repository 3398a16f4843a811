import * as z from "zod";
import { plural } from "../../base/text/plural.ts";
import { versionsSchema } from "../../report/schema.ts";
import { UNPAINTED } from "../../report/text_parts/labelled.ts";
import { withDumpSaved } from "../../report/text_parts/runnable_command.ts";
import { visible } from "../../report/text_parts/visible.ts";

/** The results of checking a program against the contract in conformance/README.md. */

const checkOutcomeSchema = z.enum(["kept", "broken", "absent", "trouble"]);

export const contractSchema = z
  .strictObject({
    program: z.string(),
    lab: z.string(),
    checks: z.array(
      z.strictObject({
        id: z
          .string()
          .describe("The id of the contract requirement, which is the same in every lab"),
        promise: z.string().describe("What the contract requires"),
        outcome: checkOutcomeSchema.describe(
          "absent: the program doesn't support this optional flag; trouble: an error made the check inconclusive",
        ),
        message: z
          .string()
          .nullable()
          .describe("What happened instead; null if the requirement is met"),
        command: z.string().describe("The command line that reproduces the result"),
      }),
    ),
    totals: z.strictObject({
      kept: z.int(),
      broken: z.int(),
      absent: z.int(),
      trouble: z.int(),
    }),
    versions: versionsSchema,
  })
  .meta({ id: "Contract" });

export type Contract = z.infer<typeof contractSchema>;
export type ContractCheck = Contract["checks"][number];

export function contractOf(
  facts: Pick<Contract, "program" | "lab" | "versions">,
  checks: readonly ContractCheck[],
): Contract {
  const count = (outcome: ContractCheck["outcome"]): number =>
    checks.filter((check) => check.outcome === outcome).length;
  const { program, lab, versions } = facts;
  return {
    program,
    lab,
    checks: [...checks],
    totals: {
      kept: count("kept"),
      broken: count("broken"),
      absent: count("absent"),
      trouble: count("trouble"),
    },
    versions,
  };
}

/** Renders one line per check, a rerun command for each failed check, and the totals. */
export function renderContractText({ checks, totals, lab }: Contract, paint = UNPAINTED): string {
  const width = Math.max(0, ...checks.map(({ id }) => id.length));
  const lines = checks.flatMap(({ id, promise, outcome, message, command }) => {
    const description = visible(message === null ? promise : `${promise}: ${message}`);
    // If the program couldn't be started, the message may suggest a command.
    const text = outcome === "trouble" ? description : paint("prose", description);
    const rest = `${"".padEnd(7 - outcome.length)}  ${id.padEnd(width)}  ${text}`;
    if (outcome === "kept" || outcome === "absent") return paint("label", outcome) + rest;
    return [
      paint("finding", paint("bad", outcome) + rest),
      `  ${paint("label", "command")}  ${visible(withDumpSaved(command))}`,
    ];
  });
  const rest = [
    ...(totals.trouble > 0 ? [plural(totals.trouble, "error")] : []),
    ...(totals.absent > 0 ? [`${plural(totals.absent, "optional part")} absent`] : []),
  ];
  const summary = [`${totals.kept} kept`, `${totals.broken} broken`, ...rest].join(", ");
  return `${lines.join("\n")}\n\n${paint("totals", `contract of ${lab}: ${summary}`)}\n`;
}
