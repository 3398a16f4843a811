/** Adds a full stop to an error message, unless it ends with a question such as "did you mean B?". */
export function asSentence(message: string): string {
  return message.endsWith("?") ? message : `${message}.`;
}
