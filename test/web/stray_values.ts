import type { BrowserContext } from "playwright-core";
import { expect } from "vitest";

/** Finds JavaScript values that reached the screen by mistake, however briefly. */

const PREFIX = "stray value: ";

const strays: string[] = [];

/** Watches every page that the context opens from now on. */
export async function watchForStrayValues(context: BrowserContext): Promise<void> {
  context.on("console", (message) => {
    if (message.text().startsWith(PREFIX)) strays.push(message.text());
  });
  await context.addInitScript(reportStrayValues, PREFIX);
}

/** Fails if a page has shown a stray value since the last call. */
export function expectNoStrayValues(): void {
  expect([...new Set(strays.splice(0))]).toEqual([]);
}

/** Runs in each page before its scripts. Checks text and attributes, such as labels and shapes. */
function reportStrayValues(prefix: string): void {
  // The manual is prose, which may use these words.
  if (/^\/(docs|specification)\b/.test(location.pathname)) return;
  const check = (text: string | null) => {
    for (const { 0: word, index } of text?.matchAll(/undefined|\bNaN|\[object/g) ?? [])
      console.debug(`${prefix}${word} in ${text?.slice(Math.max(0, index - 60), index + 60)}`);
  };
  const visit = (node: Node) => {
    if (node instanceof Text && node.parentElement?.localName !== "script") check(node.data);
    if (node instanceof Element) for (const { value } of node.attributes) check(value);
    node.childNodes.forEach(visit);
  };
  new MutationObserver((records) => {
    for (const { type, target, addedNodes, attributeName } of records) {
      if (type === "attributes") check((target as Element).getAttribute(attributeName));
      else if (type === "characterData") visit(target);
      else addedNodes.forEach(visit);
    }
  }).observe(document, { subtree: true, childList: true, characterData: true, attributes: true });
}
