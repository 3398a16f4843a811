import {
  type ArgumentKind,
  contentWordsOf,
  type MessageShape,
  messageForms,
  NUMBER,
} from "../parts/message_shapes.ts";
import { type EntryId, type LogTree, NO_OP } from "./log.ts";
import type { Rules } from "./rules.ts";

/**
 * The messages of the protocol (docs/specification/raft.md, "Handlers"). Each has a type and up to four integers. The first is the sender's
 * term. Entries are represented by two ids: the entry before them and the last of them.
 */
export const REQUEST_VOTE = 0;
export const REQUEST_VOTE_REPLY = 1;
export const APPEND_ENTRIES = 2;
export const APPEND_REPLY = 3;

/** The payload of a client command: "cmd-0", "cmd-1", … (ASCII). It is empty for a no-op. */
export function payloadText(command: number, form: Rules["payload"]): string {
  if (command === NO_OP) return "";
  return form === "plain" ? `cmd-${command}` : `p${String(command).padStart(2, "0")}`;
}

const FLAG: ArgumentKind<unknown> = {
  words: 1,
  form: "flag",
  read: (words, at) => words[at] === 1,
};

/** The id of an entry, shown as its index and term. */
const ENTRY: ArgumentKind<LogTree> = {
  words: 1,
  form: { index: "integer", term: "integer" },
  read: (words, at, logs) => ({
    index: logs.index(words[at] as EntryId),
    term: logs.term(words[at] as EntryId),
  }),
};

/** The id of the last carried entry, shown as the number of entries. The word before it has the id of the entry before them. */
const ENTRIES: ArgumentKind<LogTree> = {
  words: 1,
  form: "integer",
  read: (words, at, logs) =>
    logs.index(words[at] as EntryId) - logs.index(words[at - 1] as EntryId),
};

/** By message type. */
export const MESSAGES: readonly MessageShape<LogTree>[] = [
  {
    name: "RequestVote",
    says: "asks for a vote in term {term}",
    section: "RequestVote{term, last_index, l}",
    contents: [
      ["term", NUMBER],
      ["last_index", NUMBER],
      ["last_term", NUMBER],
    ],
  },
  {
    name: "RequestVoteReply",
    says: "{granted?grants|denies} its vote in term {term}",
    section: "RequestVoteReply{term, granted}",
    contents: [
      ["term", NUMBER],
      ["granted", FLAG],
    ],
  },
  {
    name: "AppendEntries",
    says: "leads term {term} and {entries?sends the entries after index {prev.index}|has no new entries}",
    section: "AppendEntries{term, prev_index, prev_term, entries, commit}",
    contents: [
      ["term", NUMBER],
      ["prev", ENTRY],
      ["entries", ENTRIES],
      ["commit", NUMBER],
    ],
  },
  {
    name: "AppendReply",
    says: "{ok?confirms the log up to entry {match}|rejects the entries}",
    section: "AppendReply{term, ok, match, n}",
    contents: [
      ["term", NUMBER],
      ["ok", FLAG],
      ["match", NUMBER],
      ["log_len", NUMBER],
    ],
  },
];

/** The messages as events describe them. */
export const MESSAGE_FORMS = messageForms(MESSAGES);

/** The names of the messages, by type. */
export const MESSAGE_NAMES: readonly string[] = MESSAGES.map(({ name }) => name);

/** The size of a message's contents in 32-bit words. All messages have the size of the longest. */
export const CONTENT_WORDS = contentWordsOf(MESSAGES);
