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
 * The message types (docs/specification/raft.md, "Handlers"). A message carries up to four
 * integers, starting with the sender's term. A range of entries is stored as two ids: the entry
 * before the range, and its last entry.
 */
export const REQUEST_VOTE = 0;
export const REQUEST_VOTE_REPLY = 1;
export const APPEND_ENTRIES = 2;
export const APPEND_REPLY = 3;

/** Formats a client command's payload: "cmd-0", "cmd-1", …, or "" for a no-op. */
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

/**
 * The id of the last carried entry, shown as an entry count. The preceding word is the id of the
 * entry before the range.
 */
const ENTRIES: ArgumentKind<LogTree> = {
  words: 1,
  form: "integer",
  read: (words, at, logs) =>
    logs.index(words[at] as EntryId) - logs.index(words[at - 1] as EntryId),
};

/** Indexed by message type. */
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

export const MESSAGE_FORMS = messageForms(MESSAGES);

export const MESSAGE_NAMES: readonly string[] = MESSAGES.map(({ name }) => name);

/** The size of every message's contents, in 32-bit words: that of the largest message. */
export const CONTENT_WORDS = contentWordsOf(MESSAGES);
