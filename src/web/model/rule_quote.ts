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
  /** What the other names in the quote stand for. */
  readonly names: readonly string[];
}

/** The rule that decides to send a message such as `Accept{`: `rule` itself, or a procedure that it calls. That may leave the sending to another. */
export function senderIn(rules: readonly RuleText[], rule: RuleText, message: string) {
  const has = (one: RuleText, text: string) => one.lines.join().includes(text);
  const calledBy = (caller: RuleText) =>
    rules.filter(({ name }) => name !== null && has(caller, `\`${name}`));
  const sends = (one: RuleText) => has(one, message);
  const called = calledBy(rule);
  const near = [rule, ...called].find(sends);
  const caller = called.find((one) => calledBy(one).some(sends));
  const inner = caller && calledBy(caller).find(sends);
  // A procedure that others call too only does what it is told.
  const isShared = rules.some(
    (one) => one !== caller && one !== inner && calledBy(one).includes(inner as RuleText),
  );
  return near ?? (isShared ? caller : inner);
}

/** Of a rule with more paragraphs, only the broken steps are quoted. */
const WHOLE = 6;

/** `rules` are all of the rule's page. `mark` is the link with which it marks the steps that a bug breaks. */
export function quoteOf(
  rule: RuleText,
  rules: readonly RuleText[],
  mark: string | null,
): RuleQuote {
  const isBroken = (text: string) => mark !== null && text.includes(mark);
  const all = paragraphsOf(rule.lines);
  // Indented paragraphs belong to the step above them.
  const steps = all.join("\n").split(/\n(?! )/);
  const broken = steps.filter((step, i) => isBroken(step) || (i === 0 && rule.name !== null));
  const shown = all.length > WHOLE && all.some(isBroken) ? broken.join("\n").split("\n") : all;
  const paragraphs = shown.map((text) => ({ text: plainText(text), isBroken: isBroken(text) }));
  const defined = definedIn(rules);
  const message = defined.find(({ name }) => rule.section.startsWith(`${name}{`));
  const isNamed = (name: string) =>
    !message?.contents.includes(`\`${name}\``) &&
    paragraphs.some(({ text }) => hasWord(text.replaceAll("'t", ""), [name]));
  return {
    title: titleOf(rule),
    lead: message ? `${message.name}: ${message.meaning}. ${message.contents}` : null,
    paragraphs,
    names: defined
      .filter((one) => one !== message && isNamed(one.name))
      .map(({ name, meaning }) => `\`${name}\`: ${meaning}.`),
  };
}

/** The rows of a page's table of names, and the fields of a node that aren't plain words. */
function definedIn(rules: readonly RuleText[]) {
  return rules
    .filter(({ section }) => section === "Names" || section === "Node state")
    .flatMap(({ lines }) => lines.filter((line) => /^\| (`|\w+_)/.test(line)))
    .map((line) => {
      const [, name = "", meaning = "", contents = ""] = line.split(/ *\| */);
      return { name: name.replaceAll("`", ""), meaning, contents };
    });
}
