import type { RuleId } from "./rule_id.ts";

type StepsBy = Readonly<Record<string, readonly RuleId[]>>;

/**
 * Maps messages, fields and events to the steps of a lab's specification that produce them. A lab exports this as `ruleSteps` of
 * `rule_steps.ts`. Only the build reads that file, and fails if an id doesn't exist.
 */
export interface RuleSteps {
  /** By type of message. `Type true` and `Type false` have the steps that send it with this flag. */
  readonly sends?: StepsBy;
  /** By field of a node's state. `role Leader` has the steps that set this value. */
  readonly sets?: StepsBy;
  /** The fields that no dump has and no message carries. A rule that reads one may seem broken because the field was set wrongly. */
  readonly hidden?: readonly string[];
  /** By field of the dump, such as `entries[].key`, if its steps are the same whatever rule was running. */
  readonly fields?: StepsBy;
  /** By kind of event, or by `kind member` if a member has its own steps. Also by the name of a procedure that has no event. */
  readonly events?: StepsBy;
  /** By `Type content`, `Type content.part`, or `Type content.part on Handled` while the sender handles that message. */
  readonly contents?: Readonly<Record<string, ContentRule>>;
  /** By role: its part of the rule for a tick. */
  readonly ticks?: StepsBy;
  /** By the `word` of a mutation, unless that is the name of a procedure or a step in its section. */
  readonly places?: StepsBy;
  /** The steps of the loop that deliver messages and let the nodes tick, and the step with which a leader takes a command. */
  readonly loop?: Readonly<Record<"deliver" | "tick" | "command", readonly RuleId[]>>;
  /** The order in which a broadcast goes to the peers. */
  readonly broadcast?: readonly RuleId[];
  /** Where a leader gives up its role. Absent if it may do so without a message. */
  readonly resigning?: readonly RuleId[];
  /** The step before every handler, which applies if a message has a newer term than its receiver. */
  readonly newer?: readonly RuleId[];
}

/** Where a value in a message comes from, if not from the step that sends it. */
export interface ContentRule {
  readonly steps: readonly RuleId[];
  /** The step that passes the value on, if that isn't the one that sends the message. */
  readonly passed?: readonly RuleId[];
  /** Whether the sender's dump has the value. If the dumped value is correct, the program follows this rule. */
  readonly isDumped?: true;
  /** The hidden column with the value. It tells which rule set the value last. */
  readonly column?: string;
}

/** Returns a function that turns anchors in one page of the specification into rule ids. */
export function stepsIn(page: string) {
  return (...anchors: string[]): RuleId[] => anchors.map((anchor) => `${page}#${anchor}` as const);
}

/** A paragraph, an item of a list, a row of a table or a block of code. */
export interface RuleStep {
  readonly id: RuleId;
  /** The text in the specification, with its number and line breaks, but without links. */
  readonly text: string;
  readonly isCode?: true;
  /** The step that it is listed under. */
  readonly parent?: RuleId;
  /** The procedures that it calls. */
  readonly calls?: readonly RuleId[];
  /** The fields of a node's state that it names. */
  readonly names?: readonly string[];
  /** The known bugs that break it, as `LAB-BUG`. */
  readonly bugs?: readonly string[];
  /** Whether it has a condition, and whether that may end the rule. */
  readonly condition?: "if" | "stop";
}

export interface Rule {
  readonly id: RuleId;
  /** As reports name it: `LAB.md, "Node state"`. */
  readonly section: string;
  /** The steps of a `section` stand alone. Those of the other kinds run in order. */
  readonly kind: "section" | "sequence" | "procedure" | "handler";
  /** For a handler: the introduction that explains its message. */
  readonly lead?: string;
  readonly steps: readonly RuleStep[];
}
