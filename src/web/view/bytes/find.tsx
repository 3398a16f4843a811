import { useRef, useState } from "preact/hooks";
import { find, parseQuery, SEARCH_KINDS, type SearchKind } from "../../model/bytes/byte_search.ts";
import type { BrowserProps } from "./browser_parts.tsx";

const EXAMPLES: Readonly<Record<SearchKind, string>> = {
  hex: "05 00 00 00",
  text: "text in the bytes",
  value: "a field's value",
  offset: "29 or 0x1d",
};

/** Searches for bytes, text, a value or an offset, starting at the selection. */
export function Find({ sides, names, differences, selection, selectCell }: BrowserProps) {
  const [kind, setKind] = useState<SearchKind>("hex");
  const [text, setText] = useState("");
  const [status, setStatus] = useState("");
  /** The last hit's cell. The search resumes there, because one field may have several hits. */
  const last = useRef(-1);
  const search = (direction: 1 | -1) => {
    const query = parseQuery(kind, text);
    if ("error" in query) return setStatus(query.error);
    const { from, until } = selection ?? { from: -1, until: -1 };
    const start = last.current >= from && last.current < until ? last.current : from;
    const hit = find(sides, differences, query, start, direction);
    if (hit === null) return setStatus(`not found${sides.isExcerpt ? " in this part" : ""}`);
    setStatus(`byte ${hit.offset} of ${names[hit.side === "expected" ? 0 : 1].toLowerCase()}`);
    selectCell(hit.cell);
    last.current = hit.cell;
  };
  const edit = (next: string, nextKind = kind) => {
    setText(next);
    setKind(nextKind);
    setStatus("");
    last.current = -1;
  };
  return (
    <form
      class="actions find"
      aria-label="Search the bytes"
      onSubmit={(event) => {
        event.preventDefault();
        search(1);
      }}
    >
      <select
        aria-label="What to look for"
        value={kind}
        onChange={({ currentTarget: { value } }) => edit(text, value as SearchKind)}
      >
        {SEARCH_KINDS.map((searchKind) => (
          <option key={searchKind}>{searchKind}</option>
        ))}
      </select>
      <input
        type="text"
        aria-label="Look for"
        placeholder={EXAMPLES[kind]}
        autocomplete="off"
        spellcheck={false}
        value={text}
        onInput={({ currentTarget }) => edit(currentTarget.value)}
      />
      <button type="submit">{kind === "offset" ? "Go" : "Find"}</button>
      {kind !== "offset" && (
        <button type="button" onClick={() => search(-1)}>
          Find previous
        </button>
      )}
      <span class="told" role="status">
        {status}
      </span>
    </form>
  );
}
