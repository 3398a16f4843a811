/** Formats a count: `1 byte`, `2 bytes`. */
export function plural(number: number, noun: string, many = `${noun}s`): string {
  return `${number} ${number === 1 ? noun : many}`;
}

/** Refers to a whole group: `both cases`, `all 3 cases`. */
export function allOf(number: number, nouns: string): string {
  return `${number === 2 ? "both" : `all ${number}`} ${nouns}`;
}
