import { CONTENTS, RECEIVER, SEQUENCE, TYPE } from "../kernel/message_queue.ts";

/** The type of a value in a message. Text is ASCII, and an object's fields are ordered. */
export type ValueForm = "integer" | "flag" | "text" | { readonly [member: string]: ValueForm };

/** A message argument's type: its size in 32-bit words, and how to convert it to JSON. */
export interface ArgumentKind<State> {
  readonly words: number;
  /** The type that {@link read} returns. */
  readonly form: ValueForm;
  /** Reads the value at `words[at]`. A word may be an id that is looked up in `state`. */
  read(words: Int32Array, at: number, state: State): unknown;
}

export const NUMBER: ArgumentKind<unknown> = {
  words: 1,
  form: "integer",
  read: (words, at) => words[at],
};

/** A message type, as event logs describe it. */
export interface MessageForm {
  readonly name: string;
  /**
   * A template for the end of the event's sentence: `asks for a vote in term {term}`.
   * `{prev.index}` selects a field, and `{zxid}` joins all fields with dots. `{ok?yes|no}` picks
   * the second string if the value is false, 0 or empty.
   */
  readonly says: string;
  /** The heading of the specification section for this message's handler. */
  readonly section: string;
  /** Set if nodes send this message on a tick, without being prompted by a message or timer. */
  readonly isSentOnTick?: true;
  /** The contents by name, in the order of the event's JSON. */
  readonly contents: { readonly [member: string]: ValueForm };
}

/** A message type, with its arguments in the order in which they are stored. */
export interface MessageShape<State> extends Omit<MessageForm, "contents"> {
  readonly contents: readonly (readonly [name: string, kind: ArgumentKind<State>])[];
}

/** Returns the number of words needed for the largest message's contents. */
export function contentWordsOf<State>(shapes: readonly MessageShape<State>[]): number {
  const sizes = shapes.map(({ contents }) =>
    contents.reduce((sum, [, kind]) => sum + kind.words, 0),
  );
  return Math.max(0, ...sizes);
}

export function messageForms<State>(shapes: readonly MessageShape<State>[]): MessageForm[] {
  return shapes.map(({ contents, ...shape }) => ({
    ...shape,
    contents: Object.fromEntries(contents.map(([member, { form }]) => [member, form])),
  }));
}

/** A decoded message, with names for its type and fields. */
export interface DescribedMessage {
  readonly from: number;
  readonly to: number;
  readonly seq: number;
  readonly type: string;
  readonly contents: Readonly<Record<string, unknown>>;
}

/** Reads the message at `words[start]`. Its type is an index into `shapes`. */
export function describeMessage<State>(
  shapes: readonly MessageShape<State>[],
  from: number,
  words: Int32Array,
  start: number,
  state: State,
): DescribedMessage {
  const shape = shapes[words[start + TYPE] as number] as MessageShape<State>;
  const contents: Record<string, unknown> = {};
  let at = start + CONTENTS;
  for (const [name, kind] of shape.contents) {
    contents[name] = kind.read(words, at, state);
    at += kind.words;
  }
  const [to, seq] = [words[start + RECEIVER] as number, words[start + SEQUENCE] as number];
  return { from, to, seq, type: shape.name, contents };
}
