import {
  type ArgumentKind,
  contentWordsOf,
  type MessageShape,
  messageForms,
  NUMBER,
  type ValueForm,
} from "../parts/message_shapes.ts";
import type { Accepts } from "./accepts.ts";
import type { Ballots } from "./ballots.ts";
import { type PValues, valueText } from "./pvalues.ts";

/**
 * The message types (docs/specification/paxos.md, "Handlers"). A message carries up to two
 * integers, each a ballot (ballots.ts), a row in pvalues.ts, a slot or, in a Promise, the version
 * of the sender's accepts (accepts.ts).
 */
export const PREPARE = 0;
export const PROMISE = 1;
export const ACCEPT = 2;
export const ACCEPTED = 3;
export const DECIDED = 4;
export const HEARTBEAT = 5;
export const CATCH_UP = 6;
export const NACK = 7;

/** The tables that the words of a message refer to. */
export interface MessageContext {
  readonly ballots: Ballots;
  readonly pvalues: PValues;
  /** The values that the sender has accepted. */
  readonly accepts: Accepts;
}

/** Declares a one-word argument, such as a row id, that `read` decodes. */
function byNumber(
  form: ValueForm,
  read: (context: MessageContext, number: number) => unknown,
): ArgumentKind<MessageContext> {
  return { words: 1, form, read: (words, at, context) => read(context, words[at] as number) };
}

const ballotOf = ({ ballots }: MessageContext, ballot: number) => ({
  round: ballots.round(ballot),
  proposer: ballots.proposer(ballot),
});

const BALLOT_FORM: ValueForm = { round: "integer", proposer: "integer" };
const PROPOSAL_FORM: ValueForm = { ballot: BALLOT_FORM, slot: "integer", value: "text" };

const BALLOT = byNumber(BALLOT_FORM, ballotOf);
const PROPOSAL = byNumber(PROPOSAL_FORM, (context, pvalue) => ({
  ballot: ballotOf(context, context.pvalues.ballot(pvalue)),
  slot: context.pvalues.slot(pvalue),
  value: valueText(context.pvalues.value(pvalue)),
}));
const ACCEPTED_SLOT = byNumber({ ballot: BALLOT_FORM, slot: "integer" }, (context, pvalue) => ({
  ballot: ballotOf(context, context.pvalues.ballot(pvalue)),
  slot: context.pvalues.slot(pvalue),
}));
const DECISION = byNumber({ slot: "integer", value: "text" }, ({ pvalues }, choice) => ({
  slot: pvalues.slotOf(choice),
  value: valueText(pvalues.valueOf(choice)),
}));
const ACCEPTS = byNumber(
  { accepts_len: "integer", end_slot: "integer" },
  ({ accepts }, version) => {
    const then = accepts.rememberedAt(version);
    return { accepts_len: then.filter((pvalue) => pvalue !== 0).length, end_slot: then.length };
  },
);

/** Indexed by message type. */
export const MESSAGES: readonly MessageShape<MessageContext>[] = [
  {
    name: "Prepare",
    says: "asks for a promise for ballot {ballot}",
    section: "Prepare{b}",
    contents: [["ballot", BALLOT]],
  },
  {
    name: "Promise",
    says: "promises ballot {ballot}",
    section: "Promise{b, a}",
    contents: [
      ["ballot", BALLOT],
      ["accepts", ACCEPTS],
    ],
  },
  {
    name: "Accept",
    says: "proposes {proposal.value?{proposal.value}|a no-op} for slot {proposal.slot} under ballot {proposal.ballot}",
    section: "Accept{b, slot, v}",
    contents: [["proposal", PROPOSAL]],
  },
  {
    name: "Accepted",
    says: "accepts the value for slot {proposal.slot}",
    section: "Accepted{b, slot}",
    contents: [["proposal", ACCEPTED_SLOT]],
  },
  {
    name: "Decided",
    says: "reports {decision.value?{decision.value}|a no-op} as decided for slot {decision.slot}",
    section: "Decided{slot, v}",
    contents: [["decision", DECISION]],
  },
  {
    name: "Heartbeat",
    says: "leads under ballot {ballot}",
    section: "Heartbeat{b, d}",
    contents: [
      ["ballot", BALLOT],
      ["first_unlearned", NUMBER],
    ],
  },
  {
    name: "CatchUp",
    says: "asks for the decisions starting at slot {first_unlearned}",
    section: "CatchUp{s}",
    contents: [["first_unlearned", NUMBER]],
  },
  {
    name: "Nack",
    says: "has promised ballot {promised}, so it rejects ballot {ballot}",
    section: "Nack{b, p}",
    contents: [
      ["ballot", BALLOT],
      ["promised", BALLOT],
    ],
  },
];

export const MESSAGE_FORMS = messageForms(MESSAGES);

export const MESSAGE_NAMES: readonly string[] = MESSAGES.map(({ name }) => name);

/** The size of every message's contents, in 32-bit words: that of the largest message. */
export const CONTENT_WORDS = contentWordsOf(MESSAGES);
