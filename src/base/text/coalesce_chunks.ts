const CHUNK_LENGTH = 64 * 1024;

/** Joins short chunks of text, to reduce the number of writes. */
export function* coalesceChunks(chunks: Iterable<string>): Generator<string> {
  let text = "";
  for (const chunk of chunks) {
    text += chunk;
    if (text.length < CHUNK_LENGTH) continue;
    yield text;
    text = "";
  }
  yield text;
}
