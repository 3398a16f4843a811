import type { AnyField, IntegerField, Layout, RepeatField } from "../../dumps/layout/layout.ts";
import {
  constantText,
  layoutEditor,
  mapFieldValue,
  withType,
} from "../../dumps/layout/layout_bugs.ts";
import { clusterEncodingBugs } from "../cluster/cluster_encoding_bugs.ts";
import type { BugDefinition } from "../parts/bug.ts";
import type { Cluster } from "./cluster.ts";
import { layout, logOf, type NodeView } from "./layout.ts";
import { NONE, ROLE_NAMES } from "./node.ts";

const { changed, at } = layoutEditor(layout);
const common = clusterEncodingBugs(layout, "DSERAFT1", ROLE_NAMES);

const ROLE = "nodes[].role";
const VOTE = "nodes[].voted_for";
const LENGTH = "nodes[].log_len";
const LOG = "nodes[].log";

/** The struct padding that a C compiler adds after each of these fields. */
const PADDING: Readonly<Record<string, string | undefined>> = {
  "nodes[].id": "\0".repeat(4),
  [ROLE]: "\0".repeat(7),
  [LENGTH]: "\0".repeat(4),
};

/** Rewrites voted_for: a node's id is mapped by `of`, and "no vote" becomes `none`. */
function votes(field: AnyField, none: number, of: (id: number) => number): AnyField {
  return { ...mapFieldValue(field, (id) => (id === NONE ? none : of(id))), none } as AnyField;
}

function committed({ node, cluster }: NodeView): Int32Array {
  return cluster.logs.entries(node.last_entry).subarray(0, node.commit_index);
}

/** Bugs of programs that run the protocol correctly but write a wrong dump. */
export const encodingBugs: readonly BugDefinition<Layout<Cluster>>[] = [
  common.magicDigit("DSERAFT2"),
  common.magicShort("DSERAFT", "digit"),
  common.magicNul,
  common.rolesBackwards(
    "role-leader-first",
    "The role of every node differs, except that of a Candidate.",
  ),
  common.rolesFromOne,
  common.roleAsInteger,
  {
    id: "struct-padded",
    title: "A node's header is written as a padded struct",
    description:
      "The fields before a node's log take 48 bytes, with four zero bytes after id, seven after role and four after log_len.",
    effect: "Every node has fifteen extra zero bytes.",
    cause: "C and C++: the compiler aligns u64 fields and the end of a struct.",
    runbook: "current_term",
    fix: "Write the fields one by one, or declare the struct packed.",
    variants: changed((field, kind) => {
      const zeros = PADDING[kind];
      return zeros === undefined ? [field] : [field, constantText(`${field.name}_padding`, zeros)];
    }),
  },
  common.bigEndian,
  {
    id: "vote-none-zero",
    title: "The absence of a vote is written as 0",
    description: "voted_for is 0 if the node hasn't voted.",
    effect: "A node without a vote looks like one that has voted for node 0.",
    cause: "The language's zero value, or an option that was unwrapped with a default.",
    runbook: "voted_for",
    fix: "Write none as the i64 -1.",
    variants: at(VOTE, (vote) => [votes(vote, 0, (id) => id)]),
  },
  {
    id: "vote-one-based",
    title: "Votes are written as id + 1",
    description: "voted_for is the id plus 1, and 0 means none.",
    effect: "voted_for of every node differs.",
    cause: "Ids begin at 1, so that 0 can mean none.",
    runbook: "voted_for",
    fix: "Write the id as it is, and none as -1.",
    variants: at(VOTE, (vote) => [votes(vote, 0, (id) => id + 1)]),
  },
  {
    id: "vote-i32",
    title: "The vote is an i32",
    description: "voted_for is written in four bytes instead of eight.",
    effect: "Four bytes are missing from every node.",
    cause: "An int in C and C++, or a signed version of the id's type.",
    runbook: "voted_for",
    fix: "Write voted_for as an i64.",
    variants: at(VOTE, (vote) => [withType(vote as IntegerField<unknown>, "i32le")]),
  },
  {
    id: "term-u32",
    title: "Terms are u32",
    description:
      "current_term and the terms of entries are written in four bytes instead of eight.",
    effect: "Four bytes are missing from every node, and four in every entry.",
    cause: "Terms were given the same width as the other integers.",
    runbook: "current_term",
    fix: "Write every term as a u64.",
    variants: changed((field, kind) =>
      field.kind === "integer" && /current_term$|\.term$/.test(kind)
        ? [withType(field, "u32le")]
        : [field],
    ),
  },
  common.wideLengths("node_count", "log_len", "payload_len"),
  {
    id: "payload-unprefixed",
    title: "Payloads have no length",
    description: "payload_len is left out.",
    effect: "Four bytes are missing from every log entry.",
    cause: "A byte string was written without its length.",
    runbook: "entry-payload",
    fix: "Write payload_len as a u32 before each payload.",
    variants: at("nodes[].log[].payload_len", () => []),
  },
  common.nodesDescending,
  {
    id: "committed-only",
    title: "Only the committed log is written",
    description: "A node's log and its log_len end at commit_index.",
    effect: "log_len is too low in every node with entries after commit_index.",
    cause: "The entries applied to the state machine were dumped instead of the log.",
    runbook: "log_len",
    fix: "Write the whole log, committed or not.",
    variants: changed((field, kind) => {
      if (kind === LENGTH) {
        return [{ ...field, value: (of: NodeView) => committed(of).length } as AnyField];
      }
      if (kind !== LOG) return [field];
      const entries = (of: NodeView) => logOf(of, committed(of));
      return [{ ...(field as RepeatField<NodeView>), items: entries }];
    }),
  },
];
