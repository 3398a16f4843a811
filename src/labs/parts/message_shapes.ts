import { CONTENTS, RECEIVER, SEQUENCE, TYPE } from "../kernel/message_queue.ts";

/** The type of a value in a message: an integer, a boolean, ASCII text, or an object with members in this order. */
export type ValueForm = "integer" | "flag" | "text" | { readonly [member: string]: ValueForm };

/** A type of argument: how many 32-bit words of a message it takes, and how to convert them to JSON. */
export interface ArgumentKind<State> {
  readonly words: number;
  /** The type that {@link read} returns. */
  readonly form: ValueForm;
  /** Reads the value at `words[at]`. Some words are ids in `state`. */
  read(words: Int32Array, at: number, state: State): unknown;
}

/** An argument that is one integer. */
export const NUMBER: ArgumentKind<unknown> = {
  words: 1,
  form: "integer",
  read: (words, at) => words[at],
};

/** A type of message as events describe it. */
export interface MessageForm {
  readonly name: string;
  /**
   * A template for the end of the event's sentence: `asks for a vote in term {term}`. `{prev.index}` is a part of a value, and
   * `{zxid}` all its parts joined by dots. `{ok?yes|no}` takes the second text if the value is false, 0 or empty.
   */
  readonly says: string;
  /** The heading of the section with the receiver's rule. */
  readonly section: string;
  /** Whether nodes send it in a tick, without a message or an expired timer as the cause. */
  readonly isSentOnTick?: true;
  /** The contents by name, in the order of the event's JSON. */
  readonly contents: { readonly [member: string]: ValueForm };
}

/** A type of message with its arguments in the order of the message's words. */
export interface MessageShape<State> extends Omit<MessageForm, "contents"> {
  readonly contents: readonly (readonly [name: string, kind: ArgumentKind<State>])[];
}

/** The number of words that the contents of the longest of these messages need. */
export function contentWordsOf<State>(shapes: readonly MessageShape<State>[]): number {
  const sizes = shapes.map(({ contents }) =>
    contents.reduce((sum, [, kind]) => sum + kind.words, 0),
  );
  return Math.max(0, ...sizes);
}

/** Converts message shapes to the form in which events describe them. */
export function messageForms<State>(shapes: readonly MessageShape<State>[]): MessageForm[] {
  return shapes.map(({ contents, ...shape }) => ({
    ...shape,
    contents: Object.fromEntries(contents.map(([member, { form }]) => [member, form])),
  }));
}

/** A message with the names of its type and contents. */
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
