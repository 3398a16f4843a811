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
import { exampleFiles } from "../../src/web/model/example_files.ts";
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
  "own.ksy": "meta: {id: own}\nseq: [{id: letters, type: u1, repeat: eos}]",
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

const save = (clock: number, hp: number) => JSON.stringify({ clock, hp });
const FOLDERS = {
  host: { "1.json": save(1, 5), "2.json": save(1, 5), "3.json": save(1, 5) },
  client: { "1.json": save(1, 5), "2.json": save(2, 5), "3.json": save(2, 6) },
  partial: { "1.json": save(1, 5) },
  crashed: {},
};
const dropFolders = (...names: (keyof typeof FOLDERS)[]) => {
  const roots = names.map((name) => ({
    ...{ name, isFolder: true, emptyFolders: [] },
    files: Object.entries(FOLDERS[name]).map(([path, text]) => ({
      path,
      file: new File([text], path),
    })),
  }));
  return send({ type: "dropped", roots });
};
/** Uses one of Compare's controls, if that tab is open. */
const inCompare = (event: SessionEvent) => (browser: FakeBrowser) =>
  browser.view.page.tab === "compare" && send(event)(browser);

const COMPARE_ACTIONS: Record<string, Action> = {
  compare: openTab("compare"),
  pair: drop("zab-A.bin", "wrong.bin"),
  "large pair": drop("zab-A.bin", "large.bin"),
  peers: drop("zab-A.bin", "wrong.bin", "zab-A.bin"),
  folders: dropFolders("host", "client"),
  "partial folder": dropFolders("host", "partial"),
  "empty folder": dropFolders("host", "crashed"),
  "three folders": dropFolders("host", "client", "partial"),
  "two files": send({ type: "compare/opened", set: exampleFiles() }),
  "open 1.json": inCompare({ type: "compare/selected", open: "1.json" }),
  "ignore clock": inCompare({ type: "compare/options", options: { ignore: ["clock"] } }),
  "ignore both": inCompare({ type: "compare/options", options: { ignore: ["clock", "hp"] } }),
  "remove layout": inCompare({ type: "compare/layouts", layouts: [] }),
  swap: inCompare({ type: "compare/swapped" }),
  clear: inCompare({ type: "compare/cleared" }),
  "old link": send({ type: "linked", fragment: "#compare?dump=AAEC&dump_b=AAED" }),
  "cut link": send({ type: "linked", fragment: "#compare?files=7Y8x" }),
  "own link": (browser) => browser.dispatch({ type: "linked", fragment: browser.entry.fragment }),
};

const inExplore = (how: string) => (browser: FakeBrowser) => {
  browser.dispatch({ type: "followed", fragment: "#explore" });
  browser.dispatch({ type: "changed", changes: { subject: run("A") }, how });
};

const ACTIONS: Record<string, Action> = {
  ...Object.fromEntries(Object.keys(FILES).map((name) => [name, drop(name)])),
  set: drop("zab-A.bin", "zab-D.bin"),
  ...COMPARE_ACTIONS,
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
  "explore A": inExplore("push"),
  "cut a link": inExplore("experiment"),
  back: (browser) => browser.go(-1),
  forward: (browser) => browser.go(1),
  reload: (browser) => browser.reload(),
};

/** Sums up what Compare shows: the whole result, the open pair's, and the layouts. */
function comparisonOf({ view: { comparison }, controller }: FakeBrowser): string {
  const { error, whole, set, compared } = comparison;
  const { verdict, first_divergence: first } = compared?.report ?? {};
  const names = set?.files.flatMap((file) => file?.name ?? []) ?? [];
  const { layouts } = controller.session.compare.choices;
  const parts = [error, whole && `${whole.verdict} overall`, ...names, first?.field ?? verdict];
  return ["compare", ...parts, ...layouts.map(({ name }) => name)].filter(Boolean).join(" ");
}

/** Sums up what the page shows. */
function verdictOf(browser: FakeBrowser): string {
  const { page, check, isHome } = browser.view;
  if (page.tab === "compare") return comparisonOf(browser);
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
  ["notes.txt", "compare notes.txt"],
  // Assay's own choices don't choose the next dump's run.
  ["example, own.bin", "own.bin asked"],
  ["example, reload, own.bin", "own.bin asked"],
  ["example, home, back, own.bin", "own.bin asked"],
  ["example, explore, own.bin", "own.bin asked"],
  ["example, explore, reload, verify, own.bin", "own.bin asked"],
  ["zab-A.bin, reload, zab-D.bin", "zab-D.bin match D?"],
  ["cut a link, zab-D.bin", "zab-D.bin match D?"],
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
  ["explore A, zab-D.bin", "zab-D.bin mismatch A"],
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

const OLD_PAIR = "a.bin b.bin @0x02";
const FIRST_PAIR = "mismatch overall host/2.json client/2.json clock";

test.each([
  // Options apply to all files, and the first pair that differs is open.
  ["folders", FIRST_PAIR],
  ["folders, ignore clock", "mismatch overall host/3.json client/3.json hp"],
  ["folders, ignore both", "match overall"],
  ["folders, ignore both, folders", FIRST_PAIR],
  ["folders, swap", "mismatch overall client/2.json host/2.json clock"],
  // A link that lacks some files has the whole result.
  ["folders, open 1.json, own link", "mismatch overall host/1.json client/1.json match"],
  ["partial folder, reload", "mismatch overall"],
  ["peers, reload", expect.stringMatching(/^mismatch overall zab-A.bin wrong.bin /)],
  // The user's layout outlasts the files, but an example's doesn't.
  ["own.ksy, old link, back, folders", expect.stringMatching(/letters\[9\] own.ksy$/)],
  ["own.ksy, home, notes.txt", "notes.txt own.ksy"],
  ["two files, folders", FIRST_PAIR],
  // Every entry keeps its own result.
  ["old link, folders, back", OLD_PAIR],
  ["old link, clear, back", OLD_PAIR],
  ["old link, explore, compare", OLD_PAIR],
  ["old link, folders, back, forward", FIRST_PAIR],
  ["folders, three folders", expect.stringMatching(/^Can't compare .* or two folders.$/)],
  ["folders, three folders, back", FIRST_PAIR],
  ["old link, empty folder", expect.stringContaining("crashed is empty")],
  ["old link, cut link", expect.stringMatching(/^The files in this link .* incomplete.$/)],
  ["large pair, reload", expect.stringContaining("no longer has zab-A.bin and large.bin")],
])("after %s, Compare shows: %s", async (actions, shown) => {
  expect(verdictOf(await browse(actions)).replace("compare ", "")).toEqual(shown);
});

test.each([
  ["own.ksy, folders, two files", ["host", "client", "own.ksy"]],
  ["old link, notes.txt", ["b.bin"]],
  ["old link, own.ksy", []],
])("after %s, Compare says that it replaced %j", async (actions, names) => {
  const { session } = (await browse(actions)).controller;
  expect(session.compare.choices.replaced).toEqual(names);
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
    fc.constantFrom(...Object.keys(COMPARE_ACTIONS)),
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
      // Whoever opens the link has no files in memory, but must not see a match that wasn't one.
      const visitor = new FakeBrowser(SITE, { fragment: browser.entry.fragment, state: null });
      await visitor.settle();
      if (isMatchInCompare(visitor)) expect(isMatchInCompare(browser)).toBe(true);
      expect(browser.entries.filter(({ fragment }) => fragment.includes("secret"))).toEqual([]);
    }),
    samples,
  ),
);

function isMatchInCompare({ view: { comparison } }: FakeBrowser): boolean {
  return (comparison.whole ?? comparison.compared?.report)?.verdict === "match";
}

/** Even for a moment, no report may be about another submission, run or pair of files. */
function expectCurrentReport({ view: { check, comparison } }: FakeBrowser): void {
  const { expected, actual } = comparison.compared?.report ?? {};
  if (expected !== undefined) {
    const hashes = comparison.set.files.map(({ bytes }) => hash("sha256", bytes));
    expect([expected.sha256, actual.sha256].sort()).toEqual(hashes.sort());
  }
  const report = check.ofDump.verified?.report;
  if (report === undefined) return;
  const { lab, scenario } = check.page.subject;
  expect([report.lab, report.scenario, report.actual.sha256]).toEqual([
    lab,
    scenario ?? report.scenario,
    check.sha256 ?? hash("sha256", check.dump.bytes),
  ]);
}
