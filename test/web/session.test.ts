import { hash } from "node:crypto";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { wholeRun } from "../../src/diagnose/digests/digests_comparator.ts";
import { streamEventLog } from "../../src/diagnose/events/events_of_run.ts";
import { LABS } from "../../src/labs/index.ts";
import { raft } from "../../src/labs/raft/index.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { labPreviews } from "../../src/report/exam/lab_previews.ts";
import { defaultSubject, EMPTY_STATE, fragmentOf } from "../../src/report/page_url.ts";
import { looseRoot } from "../../src/web/model/roots.ts";
import { newId } from "../../src/web/model/session/store.ts";
import type { SessionEvent } from "../../src/web/model/session.ts";
import { dumpWith } from "../support/bugs.ts";
import { sampled } from "../support/deep.ts";
import { published } from "../support/scenarios.ts";
import { FakeBrowser } from "./fake_browser.ts";

const SITE = { labs: labPreviews(LABS), served: [], origin: null };

const [A, D] = [published(zab, "A"), published(zab, "D")];
const OWN = zab.scenario(new Map([...A.query, ["proposals", "4"]]));
const WRONG = dumpWith(A, { bug: "counter-from-zero", variant: 0 });
/** Doesn't compress, so that no link can hold it. */
const NOISE = Array.from({ length: 1000 }, (_, i) => hash("sha256", `${i}`, "buffer"));

const FILES = {
  "zab-A.bin": dumpWith(A),
  "zab-D.bin": dumpWith(D),
  "raft.bin": dumpWith(published(raft, "D")),
  "own.bin": dumpWith(OWN),
  "wrong.bin": WRONG,
  "packed.bin": Buffer.concat([WRONG, Buffer.alloc(5000)]),
  "large.bin": Buffer.concat([WRONG, ...NOISE]),
  "run.events": [...streamEventLog(A, wholeRun(A))].join(""),
  "hash.txt": hash("sha256", dumpWith(D)),
  "run.sh": D.command,
  "empty.bin": "",
  "notes.txt": "no dump",
};

const run = (scenario: string, lab = "zab") => ({ ...defaultSubject(lab), scenario });
const linkTo = (state: object) => fragmentOf({ ...EMPTY_STATE, ...state });

type Action = (browser: FakeBrowser) => unknown;
const send = (event: SessionEvent) => (browser: FakeBrowser) =>
  browser.dispatch({ id: newId(), ...event });
const drop = (...names: (keyof typeof FILES)[]) =>
  send({ type: "dropped", roots: names.map((name) => looseRoot(new File([FILES[name]], name))) });
const paste = (text: string) => send({ type: "pasted", text });
const openTab = (tab: string) => (browser: FakeBrowser) => {
  const { subject, sha256, dump } = browser.view.page;
  const fragment = linkTo(tab === "verify" ? {} : { tab, subject, sha256, dump });
  browser.dispatch({ type: "followed", fragment, isTab: true });
};

const ACTIONS: Record<string, Action> = {
  ...Object.fromEntries(Object.keys(FILES).map((name) => [name, drop(name)])),
  set: drop("zab-A.bin", "zab-D.bin"),
  pair: drop("zab-A.bin", "wrong.bin"),
  example: send({ type: "example", subject: run("A") }),
  "choose A": send({ type: "chose", run: { subject: run("A"), chooser: "user" } }),
  "choose Raft": send({ type: "chose", run: { subject: run("D", "raft"), chooser: "user" } }),
  "type flags": send({ type: "typed", changes: { text: OWN.flags } }),
  "type nonsense": send({ type: "typed", changes: { text: "--sed 1" } }),
  "paste flags": paste(A.command),
  "paste hash": paste(`${A.command}\n${hash("sha256", WRONG)}`),
  "paste log": paste(`secret: got ${hash("sha256", WRONG)}, want ${A.listed?.sha256}`),
  "paste nonsense": paste("make: *** [all] Error 2"),
  link: paste(`https://assay.example/${linkTo({ subject: run("A"), dump: WRONG })}`),
  "guessed link": send({
    type: "linked",
    fragment: linkTo({ subject: run("A"), guess: { id: "A", others: [] }, dump: WRONG }),
  }),
  "broken link": send({ type: "linked", fragment: "#verify?lab=zab&scenario=A&dump_bytes=9" }),
  home: send({ type: "followed", fragment: "#verify" }),
  explore: openTab("explore"),
  verify: openTab("verify"),
  back: (browser) => browser.go(-1),
  forward: (browser) => browser.go(1),
  reload: (browser) => browser.reload(),
};

/** Sums up what Verify shows. */
function verdictOf({ view: { page, check, isHome } }: FakeBrowser): string {
  if (page.tab !== "verify") return page.tab;
  if (page.parseErrors.length > 0) return "invalid link";
  if (!check.hasSubmission) return isHome ? "home" : "prompt";
  const name = (check.dump ?? check.runLog)?.name ?? "hash";
  if (check.run !== "known") return `${name} ${check.run}`;
  const scenario = check.ofDump.verified?.report.scenario ?? page.subject?.scenario;
  const verdict = (check.ofDump.verified?.report ?? check.ofLog.reported)?.verdict;
  return `${name} ${verdict} ${scenario ?? "flags"}${check.guess ? "?" : ""}`;
}

async function browse(actions: string): Promise<FakeBrowser> {
  const browser = new FakeBrowser(SITE);
  for (const name of actions.split(", ")) {
    ACTIONS[name](browser);
    await browser.settle();
  }
  return browser;
}

test.each([
  ["own.bin", "own.bin asked"],
  ["zab-A.bin", "zab-A.bin match A?"],
  ["notes.txt", "compare"],
  // Assay's own choices don't choose the next dump's run.
  ["example, own.bin", "own.bin asked"],
  ["example, reload, own.bin", "own.bin asked"],
  ["example, home, back, own.bin", "own.bin asked"],
  ["example, explore, own.bin", "own.bin asked"],
  ["example, explore, reload, verify, own.bin", "own.bin asked"],
  ["zab-A.bin, reload, zab-D.bin", "zab-D.bin match D?"],
  ["guessed link, zab-D.bin", "zab-D.bin match D?"],
  ["set, zab-D.bin", "zab-D.bin match D?"],
  ["paste log, zab-D.bin", "zab-D.bin match D?"],
  ["own.bin, explore, reload, verify", "the linked dump asked"],
  // The user's choices do, unless the dump is from another lab.
  ["type flags, own.bin", "own.bin match flags"],
  ["type flags, empty.bin, own.bin", "own.bin match flags"],
  ["type flags, paste nonsense, own.bin", "own.bin match flags"],
  ["type flags, type nonsense, own.bin", "own.bin asked"],
  ["paste hash, reload, zab-D.bin", "zab-D.bin mismatch A"],
  ["link, zab-D.bin", "zab-D.bin mismatch A"],
  ["example, link, zab-D.bin", "zab-D.bin mismatch A"],
  ["choose A, example, zab-D.bin", "zab-D.bin mismatch A"],
  ["choose A, raft.bin", "raft.bin match D?"],
  ["zab-A.bin, run.sh", "zab-A.bin mismatch D"],
  // Every entry keeps its own result.
  ["own.bin, link", "the linked dump mismatch A"],
  ["own.bin, link, back", "own.bin asked"],
  ["choose A, run.events, zab-A.bin, back", "run.events match A"],
  ["choose A, run.events, reload", "run.events match A"],
  ["choose A, large.bin, home, back", "large.bin mismatch A"],
  ["choose A, large.bin, explore, verify", "large.bin mismatch A"],
  ["choose A, packed.bin, reload", "packed.bin mismatch A"],
  ["choose A, hash.txt, reload", "hash mismatch A"],
  ["broken link, reload", "invalid link"],
  ["notes.txt, back", "home"],
  ["zab-A.bin, empty.bin, back", "zab-A.bin match A?"],
])("%s shows: %s", async (actions, verdict) => {
  expect(verdictOf(await browse(actions))).toBe(verdict);
});

test.each([
  ["zab-A.bin, empty.bin", "home", "empty.bin is empty"],
  ["choose A, zab-A.bin, empty.bin", "prompt", "empty.bin is empty"],
  ["zab-A.bin, paste nonsense", "zab-A.bin match A?", "Found no flags"],
  ["choose A, large.bin, reload", "prompt", "no longer has large.bin. Drop it again"],
])("%s shows %s, and an error until the next action", async (actions, verdict, error) => {
  const browser = await browse(actions);
  expect([verdictOf(browser), browser.view.alert]).toEqual([
    verdict,
    expect.stringContaining(error),
  ]);
  for (const next of ["home", "zab-A.bin"]) {
    expect((await browse(`${actions}, ${next}`)).view.alert).toBeNull();
  }
});

test("a failed job runs again after the next action", async () => {
  const browser = await browse("choose A");
  const { engine } = browser;
  browser.engine = (name, input) =>
    name === "lab" ? Promise.reject(new Error("offline")) : engine(name, input);
  for (const verdict of ["zab-A.bin undefined A", "zab-A.bin match A"]) {
    ACTIONS["zab-A.bin"](browser);
    await browser.settle();
    expect(verdictOf(browser)).toBe(verdict);
    browser.engine = engine;
  }
});

/** An action, and the jobs that finish before the next one. */
const MOVE = fc.tuple(
  fc.oneof(
    fc.constantFrom(...Object.keys(ACTIONS)),
    fc.constantFrom(...Object.keys(FILES), "back"),
  ),
  fc.array(fc.nat(5), { maxLength: 6 }),
);

sampled("after any events, the verdict is that of a fresh session", 300, (samples) =>
  fc.assert(
    fc.asyncProperty(fc.array(MOVE, { maxLength: 12, size: "max" }), async (moves) => {
      const browser = new FakeBrowser(SITE);
      for (const [action, finished] of moves) {
        ACTIONS[action](browser);
        expectCurrentReport(browser);
        for (const choice of finished) {
          await browser.finish(choice);
          expectCurrentReport(browser);
        }
      }
      await browser.settle();
      const fresh = new FakeBrowser(SITE, browser.entry, browser.controller.session.store);
      await fresh.settle();
      expect(verdictOf(fresh)).toBe(verdictOf(browser));
      expect(fresh.entry.fragment).toBe(browser.entry.fragment);
      expect(browser.entries.filter(({ fragment }) => fragment.includes("secret"))).toEqual([]);
    }),
    samples,
  ),
);

/** Even for a moment, no report may be about another submission or run. */
function expectCurrentReport({ view: { check } }: FakeBrowser): void {
  const report = check.ofDump.verified?.report;
  if (report === undefined) return;
  const { lab, scenario } = check.page.subject;
  expect([report.lab, report.scenario, report.actual.sha256]).toEqual([
    lab,
    scenario ?? report.scenario,
    check.sha256 ?? hash("sha256", check.dump.bytes),
  ]);
}
