import {
  type ArgumentKind,
  contentWordsOf,
  type MessageShape,
  messageForms,
  NUMBER,
  type ValueForm,
} from "../parts/message_shapes.ts";
import type { HistoryTree, TransactionId } from "./history.ts";

/**
 * The message types (docs/specification/zab.md, "Handlers"). A message carries up to three
 * integers. A zxid or a whole history is stored as a transaction id.
 */
export const LOOK_FOR_LEADER = 0;
export const VOTE = 1;
export const NEW_EPOCH = 2;
export const ACK_EPOCH = 3;
export const REJECT_EPOCH = 4;
export const NEW_LEADER = 5;
export const ACK_LEADER = 6;
export const PROPOSE = 7;
export const ACK = 8;
export const COMMIT = 9;
export const HEARTBEAT = 10;
export const HEARTBEAT_ACK = 11;

export function payloadText(proposal: number): string {
  return `zab-${proposal}`;
}

/** Declares an argument that is stored as a transaction id, which `read` decodes. */
function byTransaction(
  form: ValueForm,
  read: (histories: HistoryTree, id: TransactionId) => unknown,
): ArgumentKind<HistoryTree> {
  return {
    words: 1,
    form,
    read: (words, at, histories) => read(histories, words[at] as TransactionId),
  };
}

const zxidOf = (histories: HistoryTree, id: TransactionId) => ({
  epoch: histories.epoch(id),
  counter: histories.counter(id),
});

const ZXID_FORM: ValueForm = { epoch: "integer", counter: "integer" };

const ZXID = byTransaction(ZXID_FORM, zxidOf);
const TRANSACTION = byTransaction({ zxid: ZXID_FORM, payload: "text" }, (histories, id) => ({
  zxid: zxidOf(histories, id),
  payload: payloadText(histories.proposal(id)),
}));
const HISTORY = byTransaction(
  { history_len: "integer", last_zxid: ZXID_FORM },
  (histories, id) => ({
    history_len: histories.historyLength(id),
    last_zxid: zxidOf(histories, id),
  }),
);

/** Indexed by message type. */
export const MESSAGES: readonly MessageShape<HistoryTree>[] = [
  {
    name: "LookForLeader",
    says: "votes for node {candidate}",
    section: "LookForLeader{epoch, zxid, candidate}",
    isSentOnTick: true,
    contents: [
      ["epoch", NUMBER],
      ["zxid", ZXID],
      ["candidate", NUMBER],
    ],
  },
  {
    name: "Vote",
    says: "names node {leader} as its leader",
    section: "Vote{l}",
    contents: [["leader", NUMBER]],
  },
  {
    name: "NewEpoch",
    says: "proposes epoch {epoch}",
    section: "NewEpoch{e, ce, z}",
    contents: [
      ["epoch", NUMBER],
      ["current_epoch", NUMBER],
      ["last_zxid", ZXID],
    ],
  },
  {
    name: "AckEpoch",
    says: "accepts epoch {epoch}",
    section: "AckEpoch{e, ce, z}",
    contents: [
      ["epoch", NUMBER],
      ["current_epoch", NUMBER],
      ["last_zxid", ZXID],
    ],
  },
  {
    name: "RejectEpoch",
    says: "has accepted epoch {accepted_epoch} instead",
    section: "RejectEpoch{a}",
    contents: [["accepted_epoch", NUMBER]],
  },
  {
    name: "NewLeader",
    says: "starts epoch {epoch} with its history up to zxid {history.last_zxid}",
    section: "NewLeader{e, h}",
    contents: [
      ["epoch", NUMBER],
      ["history", HISTORY],
    ],
  },
  {
    name: "AckLeader",
    says: "confirms the history and follows in epoch {epoch}",
    section: "AckLeader{e, z}",
    contents: [
      ["epoch", NUMBER],
      ["last_zxid", ZXID],
    ],
  },
  {
    name: "Propose",
    says: "proposes {transaction.payload} as zxid {transaction.zxid}",
    section: "Propose{x}",
    contents: [["transaction", TRANSACTION]],
  },
  { name: "Ack", says: "confirms zxid {zxid}", section: "Ack{z}", contents: [["zxid", ZXID]] },
  {
    name: "Commit",
    says: "has committed up to zxid {zxid}",
    section: "Commit{e, z}",
    contents: [
      ["epoch", NUMBER],
      ["zxid", ZXID],
    ],
  },
  {
    name: "Heartbeat",
    says: "leads epoch {epoch}",
    section: "Heartbeat{e, z, done}",
    contents: [
      ["epoch", NUMBER],
      ["last_zxid", ZXID],
      ["last_committed", ZXID],
    ],
  },
  {
    name: "HeartbeatAck",
    says: "follows in epoch {epoch}",
    section: "HeartbeatAck{e, z}",
    contents: [
      ["epoch", NUMBER],
      ["last_zxid", ZXID],
    ],
  },
];

export const MESSAGE_FORMS = messageForms(MESSAGES);

export const MESSAGE_NAMES: readonly string[] = MESSAGES.map(({ name }) => name);

/** The size of every message's contents, in 32-bit words: that of the largest message. */
export const CONTENT_WORDS = contentWordsOf(MESSAGES);
