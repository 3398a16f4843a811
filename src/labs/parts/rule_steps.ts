import type { RuleId } from "./rule_id.ts";

type StepsBy = Readonly<Record<string, readonly RuleId[]>>;

/**
 * Maps messages, fields and events to the specification steps that produce them. Each lab exports
 * this as `ruleSteps` from its rule_steps.ts. Only the build reads that file, and it fails on an
 * unknown id.
 */
export interface RuleSteps {
  /** The steps that send each message type. A key such as `Type true` narrows this by a flag. */
  readonly sends?: StepsBy;
  /** The steps that set each node field. A key such as `role Leader` narrows this by value. */
  readonly sets?: StepsBy;
  /**
   * Fields that appear in no dump or message. A wrong value in one can make a correct rule that
   * reads it look broken.
   */
  readonly hidden?: readonly string[];
  /**
   * The steps behind a dump field, such as `entries[].key`, if they never depend on the context.
   */
  readonly fields?: StepsBy;
  /** The steps behind each event kind (`kind`), event field (`kind field`) or silent procedure. */
  readonly events?: StepsBy;
  /**
   * Where message fields get their values. Keys are `Type field`, `Type field.part`, or
   * `Type field.part on Handled` if it applies only while handling that message.
   */
  readonly contents?: Readonly<Record<string, ContentRule>>;
  /** The steps of `on_tick` that apply to each role. */
  readonly ticks?: StepsBy;
  /** The steps for a mutation's `word`, if that word doesn't itself name a procedure or step. */
  readonly places?: StepsBy;
  /** The steps that deliver messages, tick the nodes, and hand a command to the leader. */
  readonly loop?: Readonly<Record<"deliver" | "tick" | "command", readonly RuleId[]>>;
  /** The steps that define the order in which a broadcast goes to the peers. */
  readonly broadcast?: readonly RuleId[];
  /** The steps that advance the random generator, if the lab's has a state. */
  readonly generator?: readonly RuleId[];
  /** The steps in which a leader steps down. Absent if it may do so without a message. */
  readonly resigning?: readonly RuleId[];
  /** The step that runs before any handler if a message has a newer term than its receiver. */
  readonly newer?: readonly RuleId[];
}

/** Where a value in a message comes from, if not from the step that sends it. */
export interface ContentRule {
  readonly steps: readonly RuleId[];
  /** The steps that copy the value into the message, if they aren't the ones that send it. */
  readonly passed?: readonly RuleId[];
  /** Set if the value is also in the sender's dump, so a correct dump rules out these steps. */
  readonly isDumped?: true;
  /** The hidden trace column that holds the value, for finding the rule that last set it. */
  readonly column?: string;
}

/** Returns a function that turns anchors in one page of the specification into rule ids. */
export function stepsIn(page: string) {
  return (...anchors: string[]): RuleId[] => anchors.map((anchor) => `${page}#${anchor}` as const);
}

/** A paragraph, list item, table row or code block in the specification. */
export interface RuleStep {
  readonly id: RuleId;
  /** The text in the specification, with its number and line breaks, but without links. */
  readonly text: string;
  readonly isCode?: true;
  /** The step that this one is nested under. */
  readonly parent?: RuleId;
  readonly calls?: readonly RuleId[];
  /** The node fields that the step mentions. */
  readonly names?: readonly string[];
  /** The known bugs that break the step, as `LAB-BUG`. */
  readonly bugs?: readonly string[];
  /** `if` for a conditional step; `stop` if the condition may also end the rule. */
  readonly condition?: "if" | "stop";
}

export interface Rule {
  readonly id: RuleId;
  /** The section as reports cite it: `LAB.md, "Node state"`. */
  readonly section: string;
  /** The steps of a `section` are independent. Those of the other kinds run in order. */
  readonly kind: "section" | "sequence" | "procedure" | "handler";
  /** For a handler: the introduction that explains its message. */
  readonly lead?: string;
  readonly steps: readonly RuleStep[];
}
