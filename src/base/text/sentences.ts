export function capitalise(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Removes the full stop, so that a sentence can serve as a title or a clause. */
export function withoutFullStop(sentence: string): string {
  return sentence.replace(/\.$/, "");
}

/**
 * Adds a full stop to an error message, unless it ends with a question such as "did you mean B?".
 */
export function asSentence(message: string): string {
  return message.endsWith("?") ? message : `${message}.`;
}
