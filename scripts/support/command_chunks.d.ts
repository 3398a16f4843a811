/** command_chunks.js is JavaScript, because an older Node runs it. */
export const COMMAND_CHUNKS: { groups: { name: string; priority?: number; test: RegExp }[] };
