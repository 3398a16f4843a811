import type { FalseStatement } from "./assay_output.ts";
import { Choices, shrink } from "./choices.ts";
import type { Subject } from "./subjects.ts";

export interface FailureGroup {
  readonly kind: string;
  count: number;
  /** The choices of the shortest failing sample. `sample` is the number of the first to fail. */
  made: readonly number[];
  readonly sample: number;
}

export class SampleResults {
  changes = 0;
  /** The number of samples with a false statement. */
  failed = 0;
  readonly groups = new Map<string, FailureGroup>();

  add(kind: string, made: readonly number[], sample: number): void {
    const group = this.groups.get(kind);
    if (group === undefined) this.groups.set(kind, { kind, count: 1, made, sample });
    else {
      group.count++;
      if (made.length < group.made.length) group.made = made;
    }
  }
}

/** Checks samples `from` .. `until - 1`. */
export async function checkSamples<Sample>(
  subject: Subject<Sample>,
  seed: number,
  from: number,
  until: number,
  results = new SampleResults(),
): Promise<SampleResults> {
  for (let sample = from; sample < until; sample++) {
    const choices = Choices.random(seed, sample);
    const falseStatements = await findFalseStatements(subject, choices);
    for (const { kind } of falseStatements) results.add(kind, choices.made, sample);
    if (falseStatements.length > 0) results.failed++;
    results.changes += choices.changes;
  }
  return results;
}

/** Generates and checks one sample. Returns the false statements; a crash counts as one. */
export async function findFalseStatements<Sample>(
  subject: Subject<Sample>,
  choices: Choices,
): Promise<readonly FalseStatement[]> {
  const sample = subject.make(choices);
  try {
    return await subject.check(sample);
  } catch (error) {
    const { message, stack = "" } = error as Error;
    return [{ kind: `crash: ${message}`, said: stack, right: "an answer" }];
  }
}

/** The smallest sample found that gives the same kind of false statement, as text. */
export async function describeSmallestSample<Sample>(
  subject: Subject<Sample>,
  { kind, made }: Pick<FailureGroup, "kind" | "made">,
): Promise<string> {
  const findStatement = async (choices: Choices) =>
    (await findFalseStatements(subject, choices)).find((statement) => statement.kind === kind);
  const minimal = await shrink(made, async (list) => {
    const choices = Choices.again(list);
    return (await findStatement(choices)) === undefined ? null : choices.made;
  });
  const sample = subject.make(Choices.again(minimal));
  const { said = "", right = "" } = (await findStatement(Choices.again(minimal))) ?? {};
  return `${subject.shown(sample)}\nsays  ${said}\nright ${right}`;
}
