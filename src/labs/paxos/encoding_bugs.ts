import {
  type AnyField,
  type IntegerField,
  type Layout,
  type RepeatField,
  type Sequence,
  type TextField,
  text,
} from "../../dumps/layout/layout.ts";
import {
  layoutEditor,
  mapFieldValue,
  swapFields,
  withType,
} from "../../dumps/layout/layout_bugs.ts";
import { clusterEncodingBugs } from "../cluster/cluster_encoding_bugs.ts";
import type { BugDefinition } from "../parts/bug.ts";
import type { Cluster } from "./cluster.ts";
import { layout, type SlotView, slotNumberOf, valueNumberOf } from "./layout.ts";
import { ROLE_NAMES } from "./node.ts";
import { valueText } from "./pvalues.ts";

const { changed } = layoutEditor(layout);
const common = clusterEncodingBugs(layout, "DSEPAX01", ROLE_NAMES);

const SLOT = /^nodes\[\]\.(accepts|learned)\[\]\.slot$/;
const VALUE_LEN = /^nodes\[\]\.(accepts|learned)\[\]\.value_len$/;
const VALUE = /^nodes\[\]\.(accepts|learned)\[\]\.value$/;

/** Builds a layout that passes each value through `written`, and adjusts value_len to match. */
function valuesAs(written: (value: string) => string) {
  return changed((field, kind) => {
    if (VALUE_LEN.test(kind)) {
      return [
        {
          ...field,
          value: (of: SlotView) => written(valueText(valueNumberOf(of))).length,
        } as AnyField,
      ];
    }
    if (!VALUE.test(kind)) return [field];
    const { value } = field as TextField<SlotView>;
    return [text(field.name, "value_len", (of: SlotView) => written(value(of)))];
  });
}

/** Sorts slots by their decimal strings, so that 10 comes before 2. */
function bySlotText(items: Sequence<SlotView>): Sequence<SlotView> {
  const { length } = items;
  const texts = Array.from({ length }, (_, i) => String(slotNumberOf(items.at(i) as SlotView)));
  const order = texts.map((_, i) => i).sort((a, b) => compareText(texts[a], texts[b]));
  return { length, at: (i) => items.at(order[i] as number) };
}

function compareText(a = "", b = ""): number {
  return a < b ? -1 : 1;
}

/** Increments the number in a value: val-3 becomes val-4. */
function successor(value: string): string {
  return value.replace(/[0-9]+$/, (number) => String(Number(number) + 1));
}

/** Bugs of programs that run the protocol correctly but write a wrong dump. */
export const encodingBugs: readonly BugDefinition<Layout<Cluster>>[] = [
  common.magicDigit("DSEPAX02"),
  common.magicNul,
  common.rolesBackwards(
    "role-leader-first",
    "The role of every node that leads or follows differs.",
  ),
  {
    ...common.roleAsInteger,
    description:
      "The role is written as a little-endian u32 instead of one byte, or padded with three zero bytes.",
    cause: "C and C++: an enum is an int, or a whole struct was written.",
  },
  common.bigEndian,
  {
    id: "ballots-packed",
    title: "A ballot is one packed u64",
    description:
      "Every ballot is written as the little-endian u64 round << 32 | proposer, so the proposer comes first.",
    effect: "Round and proposer of every ballot are swapped.",
    cause: "Ballots are stored as one integer, which is easy to compare.",
    runbook: "promised",
    fix: "Write two u32: the round, then the proposer.",
    variants: changed((field, kind) =>
      field.kind === "group" && /(promised|my_ballot|ballot)$/.test(kind)
        ? [{ ...field, fields: swapFields(field.fields, "round", "proposer") }]
        : [field],
    ),
  },
  {
    id: "ballots-swapped",
    title: "promised and my_ballot are swapped",
    description: "promised and my_ballot are written in each other's positions.",
    effect: "Both ballots of a Follower differ. Those of a Leader or Candidate are equal anyway.",
    cause: "The fields are written in the order of the struct.",
    runbook: "promised",
    fix: "Write promised, the role, then my_ballot.",
    variants: changed((field, kind) =>
      field.kind === "repeat" && kind === "nodes"
        ? [{ ...field, fields: swapFields(field.fields, "promised", "my_ballot") }]
        : [field],
    ),
  },
  {
    id: "learned-before-accepts",
    title: "Learned slots are written before accepts",
    description:
      "learned_len and the learned slots are written before accepts_len and the accepts.",
    effect: "Everything after my_ballot differs, unless both are empty.",
    cause: "The fields are written in order of importance.",
    runbook: "accepts_len",
    fix: "Write the accepts, then the learned slots.",
    variants: changed((field, kind) => {
      if (field.kind !== "repeat" || kind !== "nodes") return [field];
      const lengths = swapFields(field.fields, "accepts_len", "learned_len");
      return [{ ...field, fields: swapFields(lengths, "accepts", "learned") }];
    }),
  },
  {
    id: "slots-u32",
    title: "A slot is a u32",
    description: "A slot is written as a u32, in accepts and learned.",
    effect: "Four zero bytes are missing after every slot.",
    cause: "An int, or the language's type for indexes.",
    runbook: "slot",
    fix: "Write a u64.",
    variants: changed((field, kind) =>
      SLOT.test(kind) ? [withType(field as IntegerField<unknown>, "u32le")] : [field],
    ),
  },
  {
    id: "slots-as-text",
    title: "Slots are sorted as text",
    description: "accepts and learned are sorted by the slot's decimal text: 10 before 2.",
    effect: "With more than ten slots, the order differs from the third slot on.",
    cause: "Slots are keys of a JSON object or of a map of strings.",
    runbook: "slot",
    fix: "Sort the slots as numbers.",
    variants: changed((field, kind) => {
      if (field.kind !== "repeat" || kind === "nodes") return [field];
      const { items } = field as RepeatField<unknown>;
      const sorted = (of: unknown) => bySlotText(items(of) as Sequence<SlotView>);
      return [{ ...field, items: sorted } as AnyField];
    }),
  },
  {
    id: "slots-from-one",
    title: "Slots are numbered from 1",
    description: "Each slot in accepts and learned is written as slot + 1.",
    effect: "Every slot is one too high.",
    cause: "The first index is 1, as in Raft.",
    runbook: "slot",
    fix: "The first slot is 0.",
    variants: changed((field, kind) =>
      SLOT.test(kind) ? [mapFieldValue(field, (slot) => slot + 1)] : [field],
    ),
  },
  {
    id: "values-from-one",
    title: "Values are numbered from 1",
    description: "The values are val-1, val-2, … instead of val-0, val-1, ….",
    effect:
      "Every value differs. The lengths also differ where 9 becomes 10, 99 becomes 100, and so on.",
    cause: "A counter that begins at 1.",
    runbook: "accept-value",
    fix: "The first value is val-0.",
    variants: valuesAs(successor),
  },
  common.wideLengths("node_count", "accepts_len", "learned_len", "value_len"),
  {
    id: "value-unprefixed",
    title: "Values have no length",
    description: "value_len is left out, in accepts and learned.",
    effect: "Four bytes are missing from every accept and every learned slot.",
    cause: "A byte string was written without its length.",
    runbook: "accept-value",
    fix: "Write value_len as a u32 before each value.",
    variants: changed((field, kind) => (VALUE_LEN.test(kind) ? [] : [field])),
  },
  {
    id: "value-nul",
    title: "Values end with a NUL",
    description: "Every value, even a no-op, ends with a NUL, and value_len counts it.",
    effect: "Every value_len is one too high, and every value has an extra byte.",
    cause: "C: the length is strlen + 1, or sizeof of a literal.",
    runbook: "accept-value",
    fix: "Omit the NUL: val-0 has five bytes.",
    variants: valuesAs((value) => `${value}\0`),
  },
  {
    id: "noop-text",
    course: "open",
    title: "A no-op is written as a string",
    description: "A no-op is written as the four bytes noop, with value_len 4.",
    effect: "There are four extra bytes for each gap that a new leader filled.",
    cause: "In many implementations, a no-op is a command with a name.",
    runbook: "no-op",
    fix: "The no-op is the empty value: value_len 0.",
    variants: valuesAs((value) => (value === "" ? "noop" : value)),
  },
];
