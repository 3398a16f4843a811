import { chainTo, forRole, isCalledIn } from "../../report/diagnosis/sought_quote.ts";
import {
  hasWord,
  paragraphsOf,
  plainText,
  type RuleText,
  titleOf,
} from "../../report/diagnosis/specification_rules.ts";

/** A rule for somebody who hasn't read the specification. Code stands between backticks. */
export interface RuleQuote {
  readonly title: string;
  /** What the message says that the rule handles; null for other rules. */
  readonly lead: string | null;
  readonly paragraphs: readonly { readonly text: string; readonly isBroken: boolean }[];
}

/** The steps of a rule that lead to an effect, such as a message. */
export interface SoughtSteps {
  readonly title: string;
  /** The rule that is running: `raft.md, "on_tick"`. */
  readonly section: string;
  /** How the specification writes the effects: `Accept{`, `next_index =`. They may stand in a procedure that the rule calls. */
  readonly words: readonly string[];
  /** The words of other steps to mark, and a text that rules a step out. */
  readonly also?: readonly string[];
  readonly unless?: string | undefined;
  /** The node's role. What other roles do in their ticks is left out. */
  readonly role?: string | undefined;
}

/** The running rule, then the procedures by which it has the effects. Marks the steps on that way. `rules` are all of its page. */
export function quotesOf(rules: readonly RuleText[], sought: SoughtSteps): RuleQuote[] {
  const { section, words, also = [], unless, role } = sought;
  const read = role === undefined ? () => rules : forRole(() => rules, role);
  const chains = words.map((word) => chainTo(section, word, read) ?? []);
  // The cluster's loop only calls the procedure that matters.
  const isLoop = (rule: RuleText) => rule.section === "Cluster loop";
  const all = [...new Set(chains.flat())];
  const found = all.every(isLoop) ? all : all.filter((rule) => !isLoop(rule));
  const own = rules.filter((one) => titleOf(one) === section).slice(0, 1);
  const quoted = found.length > 0 ? found : own;
  return quoted.map((rule) => {
    const steps = paragraphsOf(rule.lines);
    const called = chains.flatMap((chain) => chain.filter((_, i) => chain[i - 1] === rule));
    const isCall = (text: string) => called.some(({ name }) => isCalledIn(text, name));
    // Of several steps that set a value, the one that goes on to send it has run.
    const isOpen = (word: string) => !steps.some((text) => isCall(text) && hasWord(text, [word]));
    const possible = steps.filter((text) => !(unless && text.includes(unless)));
    const marked = [
      ...steps.filter(isCall),
      ...possible.filter((text) => hasWord(text, words.filter(isOpen))),
      ...also
        .filter(isOpen)
        .flatMap((word) => possible.find((text) => hasWord(text, [word])) ?? []),
    ];
    // Any step of a node's rule may be the broken one.
    const most = rule.page === "kernel.md" || isLoop(rule) ? WHOLE : steps.length;
    return quoteOf(rule, rules, (text) => marked.some((step) => text.includes(step)), most);
  });
}

/** Of a rule with more paragraphs, only the broken steps are quoted. */
const WHOLE = 6;

/** `rules` are all of the rule's page. `isBroken` says which steps to mark. */
export function quoteOf(
  rule: RuleText,
  rules: readonly RuleText[],
  isBroken: (step: string) => boolean,
  most = WHOLE,
): RuleQuote {
  const all = paragraphsOf(rule.lines);
  // Indented paragraphs belong to the step above them.
  const steps = all.join("\n").split(/\n(?! )/);
  const broken = steps.filter((step, i) => isBroken(step) || (i === 0 && rule.name !== null));
  const shown = all.length > most && all.some(isBroken) ? broken.join("\n").split("\n") : all;
  const paragraphs = shown.map((text) => ({ text: plainText(text), isBroken: isBroken(text) }));
  const message = definedIn(rules).find(({ name }) => rule.section.startsWith(`${name}{`));
  return {
    title: titleOf(rule),
    lead: message ? `${message.name}: ${message.meaning}. ${message.contents}` : null,
    paragraphs,
  };
}

/** The rows of a page's table of names. */
function definedIn(rules: readonly RuleText[]) {
  return rules
    .filter(({ section }) => section === "Names")
    .flatMap(({ lines }) => lines.filter((line) => line.startsWith("| `")))
    .map((line) => {
      const [, name = "", meaning = "", contents = ""] = line.split(/ *\| */);
      return { name: name.replaceAll("`", ""), meaning, contents };
    });
}
