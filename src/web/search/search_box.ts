/**
 * Runs the manual's search box, whose markup is in src/build/manual_pages.ts. It is an ARIA
 * combobox: the focus stays in the input while the arrow keys select a result.
 */

import { createManualSearch, type ManualMatch, type ManualSearch } from "./ranking.ts";
import { renderResultLink } from "./result_link.ts";

const MAX_RESULTS = 10;

const box = document.querySelector("search") as HTMLElement;
const input = box.querySelector("input") as HTMLInputElement;
const popup = box.querySelector(".search-popup") as HTMLElement;
const status = box.querySelector("[role=status]") as HTMLElement;
const list = box.querySelector("[role=listbox]") as HTMLElement;

let search: ManualSearch | undefined;
let isLoading = false;
let links: HTMLAnchorElement[] = [];
let selected = 0;

async function loadIndex(): Promise<void> {
  show("Loading the search index…");
  if (isLoading) return;
  isLoading = true;
  try {
    const response = await fetch(box.dataset["index"] as string);
    if (!response.ok) throw new Error(`HTTP ${response.status}`);
    search = await createManualSearch(await response.json());
    if (isOpen()) update();
  } catch {
    // A new deployment renames the index, so retrying without a reload may not be enough.
    if (isOpen()) show("Can't load the search index. Check your connection, then reload the page.");
  } finally {
    isLoading = false;
  }
}

function update(): void {
  const query = input.value.trim();
  if (search === undefined) void loadIndex();
  else if (query === "") closePopup();
  else {
    const matches = search(query);
    show(`${describeCount(matches.length)} for “${query}”`, matches.slice(0, MAX_RESULTS));
  }
}

function describeCount(count: number): string {
  if (count > MAX_RESULTS) return `Top ${MAX_RESULTS} of ${count} results`;
  return count === 1 ? "1 result" : `${count || "No"} results`;
}

function show(message: string, matches: readonly ManualMatch[] = []): void {
  status.textContent = message;
  links = matches.map((match, i) =>
    Object.assign(renderResultLink(match), { id: `search-${i}`, role: "option", tabIndex: -1 }),
  );
  list.replaceChildren(...links);
  list.hidden = links.length === 0;
  input.ariaExpanded = String(!list.hidden);
  select(0);
}

const isOpen = () => status.textContent !== "";
const closePopup = () => show("");

function select(index: number): void {
  selected = index;
  for (const [i, link] of links.entries()) link.ariaSelected = String(i === index);
  input.setAttribute("aria-activedescendant", links[index]?.id ?? "");
  links[index]?.scrollIntoView({ block: "nearest" });
}

function moveSelection(step: number): void {
  if (links.length === 0) update();
  else select((selected + step + links.length) % links.length);
}

input.addEventListener("focus", update);
input.addEventListener("input", update);
input.addEventListener("blur", closePopup);
input.addEventListener("keydown", (event) => {
  if (event.isComposing) return;
  if (event.key === "ArrowDown") moveSelection(1);
  else if (event.key === "ArrowUp") moveSelection(-1);
  else if (event.key === "Enter") links[selected]?.click();
  else if (event.key === "Escape") closePopup();
  else return;
  event.preventDefault();
});
// Keep the focus in the input, or the results would close before the click reaches one.
popup.addEventListener("mousedown", (event) => event.preventDefault());
addEventListener("keydown", (event) => {
  if (event.key !== "/" || event.target === input || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  input.focus();
  input.select();
});
input.disabled = false;
