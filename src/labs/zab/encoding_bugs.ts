import {
  type AnyField,
  type Layout,
  type RepeatField,
  type TextField,
  text,
} from "../../dumps/layout/layout.ts";
import {
  constantText,
  layoutEditor,
  mapFieldValue,
  swapFields,
} from "../../dumps/layout/layout_bugs.ts";
import { clusterEncodingBugs } from "../cluster/cluster_encoding_bugs.ts";
import type { BugDefinition } from "../parts/bug.ts";
import type { Cluster } from "./cluster.ts";
import { iterateHistory, layout, type NodeView, type Transaction } from "./layout.ts";
import { ROLE_NAMES } from "./node.ts";

const { changed, at } = layoutEditor(layout);
const common = clusterEncodingBugs(layout, "DSEZAB01", ROLE_NAMES);

const ROLE = "nodes[].role";
const PAYLOAD = "nodes[].history[].payload";

function committed({ node, histories }: NodeView): Int32Array {
  const { last_committed } = node;
  return histories
    .transactions(node.last_zxid)
    .filter((id) => histories.compare(id, last_committed) <= 0);
}

/** Bugs of programs that run the protocol correctly but write a wrong dump. */
export const encodingBugs: readonly BugDefinition<Layout<Cluster>>[] = [
  common.magicDigit("DSEZAB02"),
  common.magicShort("DSEZAB1", "zero"),
  common.magicNul,
  common.rolesBackwards("role-leading-first", "The role of every Leading or Looking node differs."),
  common.rolesFromOne,
  common.roleAsInteger,
  {
    id: "role-padded",
    title: "The role is padded to four bytes",
    description: "The role's byte is followed by three zero bytes.",
    effect: "Every node has three extra zero bytes.",
    cause: "C and C++: a whole struct was written, with the padding that aligns the next field.",
    runbook: "role",
    fix: "Write the fields one by one, or declare the struct packed.",
    variants: at(ROLE, (role) => [role, constantText("role_padding", "\0\0\0")]),
  },
  common.bigEndian,
  {
    id: "zxid-packed",
    title: "A zxid is one packed u64",
    description:
      "A zxid is written as the little-endian u64 epoch << 32 | counter, so the counter comes first.",
    effect: "Epoch and counter of every zxid are swapped.",
    cause: "ZooKeeper's own representation of a zxid.",
    runbook: "last_zxid",
    fix: "Write two u32: the epoch, then the counter.",
    variants: changed((field, kind) =>
      field.kind === "group" && /zxid$|last_committed$/.test(kind)
        ? [{ ...field, fields: swapFields(field.fields, "epoch", "counter") }]
        : [field],
    ),
  },
  {
    id: "epochs-swapped",
    title: "The two epochs are swapped",
    description: "accepted_epoch is written before current_epoch.",
    effect:
      "Both epochs are wrong in nodes where they differ. If all nodes are synced, nothing differs.",
    cause: "The fields are written in the order in which the handshake sets them.",
    runbook: "epochs",
    fix: "Write current_epoch, then accepted_epoch.",
    variants: changed((field, kind) =>
      field.kind === "repeat" && kind === "nodes"
        ? [{ ...field, fields: swapFields(field.fields, "current_epoch", "accepted_epoch") }]
        : [field],
    ),
  },
  {
    id: "committed-before-last",
    title: "last_committed is written before last_zxid",
    description: "last_committed is written before last_zxid.",
    effect:
      "Both are wrong in nodes with uncommitted transactions. In other nodes, nothing differs.",
    cause: "The fields are written in order of importance.",
    runbook: "last_zxid",
    fix: "Write last_zxid, then last_committed.",
    variants: changed((field, kind) =>
      field.kind === "repeat" && kind === "nodes"
        ? [{ ...field, fields: swapFields(field.fields, "last_zxid", "last_committed") }]
        : [field],
    ),
  },
  common.wideLengths("node_count", "history_len", "payload_len"),
  {
    id: "payload-unprefixed",
    title: "Payloads have no length",
    description: "payload_len is left out.",
    effect: "Four bytes are missing from every history entry.",
    cause: "A byte string was written without its length.",
    runbook: "history-entry",
    fix: "Write payload_len as a u32 before each payload.",
    variants: at("nodes[].history[].payload_len", () => []),
  },
  {
    id: "payload-nul",
    title: "Payloads end with a NUL",
    description: "Every payload ends with a NUL, and payload_len counts it.",
    effect: "Every payload_len is one too high, and every payload has an extra byte.",
    cause: "C: the length is strlen + 1, or sizeof of a literal.",
    runbook: "history-entry",
    fix: "Omit the NUL: zab-0 has five bytes.",
    variants: changed((field, kind) => {
      if (kind === PAYLOAD) {
        const { value } = field as TextField<Transaction>;
        return [text(field.name, "payload_len", (of: Transaction) => `${value(of)}\0`)];
      }
      if (kind !== "nodes[].history[].payload_len") return [field];
      return [mapFieldValue(field, (length) => length + 1)];
    }),
  },
  common.nodesDescending,
  {
    id: "committed-only",
    title: "Only committed history is written",
    description: "A node's history and its history_len end at last_committed.",
    effect: "history_len is too low in every node with uncommitted transactions.",
    cause: "The state machine's log was dumped instead of the node's history.",
    runbook: "history_len",
    fix: "Write the whole history, committed or not.",
    variants: changed((field, kind) => {
      if (kind === "nodes[].history_len") {
        return [{ ...field, value: (of: NodeView) => committed(of).length } as AnyField];
      }
      if (kind !== "nodes[].history") return [field];
      const entries = (of: NodeView) => iterateHistory(of, committed(of));
      return [{ ...(field as RepeatField<NodeView>), items: entries }];
    }),
  },
];
