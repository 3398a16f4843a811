import { useEffect, useLayoutEffect, useMemo, useState } from "preact/hooks";
import { type CausesLeft, dumpCauses, whyOf } from "../../../report/diagnosis/dump_causes.ts";
import { isSameRun, type Subject } from "../../../report/page_url.ts";
import type { Report } from "../../../report/schema.ts";
import { blocksOf, labelled } from "../../../report/words/labelled.ts";
import type { Result } from "../../engine/client.ts";
import { abandon, ask, type EngineError } from "../../engine/client.ts";
import type { Elsewhere } from "../../engine/elsewhere.ts";
import type {
  EarlierCauses,
  HeldListing,
  JobFault,
  ToldListing,
  Verified,
} from "../../engine/protocol.ts";
import { type CheckedDump, DumpsSoFar } from "../../model/dumps_so_far.ts";
import { IS_LOCAL } from "../parts/copy.tsx";
import type { HeldDump } from "../parts/props.ts";

export type Explained = Result<"explain">;

interface Verification {
  readonly verified: Verified | null;
  readonly elsewhere: readonly Elsewhere[];
  readonly fault: JobFault | null;
  /** Whether the search for causes still goes on. */
  readonly isDiagnosing: boolean;
  /** The report after the search for causes. Rejected if the submission changes before. */
  readonly complete: Promise<Explained>;
}

const NOTHING: Verification = {
  verified: null,
  elsewhere: [],
  fault: null,
  isDiagnosing: false,
  complete: new Promise(() => undefined),
};

/** Keeps the answer to a question. It returns `none` as soon as the question changes, so no render shows an old answer. */
function useAnswer<T>(none: T, question: readonly unknown[]): [T, (answer: T) => void] {
  const asked = useMemo(() => ({}), question);
  const [kept, keep] = useState({ asked, answer: none });
  return [kept.asked === asked ? kept.answer : none, (answer) => keep({ asked, answer })];
}

/** Verifies the submission whenever it or the subject changes, and then diagnoses it. */
export function useVerification(
  subject: Subject,
  held: HeldDump | null,
  sha256: string | null,
): Verification {
  const dump = held?.dump ?? null;
  const [progress, setProgress] = useAnswer(NOTHING, [subject, dump, sha256]);
  useEffect(() => {
    if (dump === null && sha256 === null) return;
    let isWanted = true;
    let [resolve, reject] = [(_: Explained): void => {}, (_: Error): void => {}];
    const complete = new Promise<Explained>((...settle) => {
      [resolve, reject] = settle;
    });
    // Usually nobody waits for the promise, and an unhandled rejection would be logged as an error.
    complete.catch(() => undefined);
    const show = (next: Partial<Verification>) => {
      if (isWanted) setProgress({ ...NOTHING, complete, ...next });
    };
    const verify = async () => {
      const given = {
        subject,
        submission: { dump, sha256 },
        passed: DUMPS.beside(subject).flatMap((one) => (one.isRight && one.subject.scenario) || []),
        origin: IS_LOCAL ? null : location.origin,
      };
      const verified = await ask("verify", given);
      const isDiagnosing = verified.report.verdict !== "match";
      show({ verified, isDiagnosing });
      if (!isWanted || !isDiagnosing) return resolve({ report: verified.report, elsewhere: [] });
      const { report, ...found } = await ask("explain", given);
      show({ verified: { ...verified, report }, ...found });
      resolve({ report, ...found });
    };
    verify().catch((error: EngineError) => {
      show({ fault: error.fault });
      reject(error);
    });
    return () => {
      isWanted = false;
      reject(new Error("another dump is checked now"));
      abandon();
    };
  }, [subject, dump, sha256]);
  return progress;
}

/** Kept outside the view, which is created again while a file is recognised. */
export const DUMPS = new DumpsSoFar();

/** The last dump that got a verdict, for the listing that follows it. */
export interface EarlierDump {
  readonly subject: Subject;
  readonly name: string;
  readonly sentence: string;
  readonly isRight: boolean;
  readonly command: string | undefined;
  readonly address: string;
}

let lastDump: EarlierDump | null = null;

/** Remembers a dump that has a verdict. Returns the last one if it has this subject. */
export function useEarlierDump(subject: Subject, shown: EarlierDump | null): EarlierDump | null {
  useLayoutEffect(() => {
    lastDump = shown ?? lastDump;
  });
  return lastDump !== null && isSameRun(lastDump.subject, subject) ? lastDump : null;
}

/** Whether a dump came with others, and the listing of its run if that came too. */
interface Company {
  readonly isOfSet: boolean;
  readonly events: File | null;
}

/** Finds the causes that give a dump and all earlier ones. If there are none, those that fit the dump before, or the right ones. */
async function causesBeside(
  own: CheckedDump,
  earlier: CheckedDump | null,
  report: Report,
  { isOfSet, events }: Company,
): Promise<CausesLeft | null> {
  const others = DUMPS.beside(own.subject);
  const passed = others.filter(({ isRight }) => isRight);
  const isOpen = own.causes.length > 0 && others.length > 0;
  const common = isOpen ? await ask("causes_of_all", { own, others }) : null;
  if (common !== null) return common;
  if (isOfSet && !own.isRight) {
    // That search tries no two bugs at once, but the dump's own causes may be such pairs.
    const ofAll = await ask("causes_left", { ...own, passed: others });
    if (ofAll.left.length > 0) return ofAll;
    // Only right dumps and this run's events speak against a cause now: the other wrong dumps may come from another bug.
    let { left } = await ask("causes_left", { ...own, passed });
    if (events !== null && left.length > 0) {
      const listing = new Uint8Array(await events.arrayBuffer());
      ({ left } = await ask("causes_left", { ...own, causes: left, of: "events", listing }));
    }
    const closest = await ask("closest_bug", { dumps: [own, ...others] });
    const kept = [closest?.title, ...left.map(({ title }) => title)];
    const run = whyOf(report).causes.filter(({ finding }) => finding.gives !== null);
    const out = run.map(({ title }) => title).filter((title) => !kept.includes(title));
    return { ...ofAll, left, out, closest };
  }
  const later = isOfSet ? [own, ...others] : [own];
  if (earlier !== null) return ask("causes_left", { ...earlier, later });
  if (own.causes.length === 0 || passed.length === 0) return null;
  const found = await ask("causes_left", { ...own, passed });
  return found.out.length > 0 ? found : null;
}

/** Remembers a dump and its causes, and compares them with what the earlier dumps say. */
export function useCausesLeft(
  subject: Subject,
  { verified, isDiagnosing }: Verification,
  company: Company,
): { readonly left: CausesLeft | null; readonly isComparing: boolean } {
  const report = isDiagnosing ? undefined : verified?.report;
  const [found, setFound] = useState<{ of: Report; left: CausesLeft | null } | null>(null);
  useEffect(() => {
    if (report === undefined) return;
    const { sha256 } = report.actual;
    const causes = dumpCauses(report.diagnosis ?? { findings: [] }).filter(
      ({ names }) => names.length > 0,
    );
    const [isRight, { isExplained, isOnly }] = [report.verdict === "match", whyOf(report)];
    // A dump that is right for another scenario says nothing yet: the user is asked to check it there.
    if (causes.length === 0 && !isRight && isExplained) return setFound({ of: report, left: null });
    const own = { subject, sha256, causes, isRight, isOnly };
    const earlier = DUMPS.add(own);
    let isWanted = true;
    causesBeside(own, earlier, report, company).then(
      (left) => {
        if (!isWanted) return;
        DUMPS.narrow(own, earlier, left);
        setFound({ of: report, left });
      },
      // Another dump is checked now, or the search has failed. The dump's own causes stand.
      () => isWanted && setFound({ of: report, left: null }),
    );
    return () => {
      isWanted = false;
    };
  }, [report]);
  const isFound = found !== null && found.of === report;
  return {
    left: isFound ? found.left : null,
    isComparing: report?.verdict === "mismatch" && !isFound,
  };
}

interface ToldOfListing {
  readonly told: ToldListing | null;
  /** Null until it is known, and if there were no causes to try. */
  readonly left: CausesLeft | null;
  readonly isDiagnosing: boolean;
  readonly fault: JobFault | null;
}

/** If no cause gives all of the program's dumps, no cause of its listing is sure. Leaves out the causes that its right dumps contradict. */
async function amongDumps(subject: Subject, told: ToldListing): Promise<ToldListing> {
  if (DUMPS.closestOf(subject) === undefined) return told;
  const [first, ...passed] = DUMPS.beside(subject).filter(({ isRight }) => isRight);
  const run = told.causes.filter(({ names }) => names.length > 0);
  const { out = [] } =
    first && run.length > 0 ? await ask("causes_left", { ...first, causes: run, passed }) : {};
  const note = labelled("but", ...out.map((title) => `your right dumps contradict: ${title}`));
  return {
    ...told,
    isOnly: false,
    causes: told.causes.filter(({ title }) => !out.includes(title)),
    report: told.report + blocksOf([note]),
  };
}

/** Compares a listing whenever it or the subject changes. Then diagnoses it if it is wrong. */
export function useListing(
  subject: Subject,
  held: HeldListing | null,
  earlier: EarlierCauses | null,
): ToldOfListing {
  const question = [subject, held, earlier];
  const [told, setTold] = useAnswer<ToldListing | null>(null, question);
  const [left, setLeft] = useAnswer<CausesLeft | null>(null, question);
  const [isDiagnosing, setDiagnosing] = useAnswer(false, question);
  const [fault, setFault] = useAnswer<JobFault | null>(null, question);
  useEffect(() => {
    let isWanted = true;
    const compare = async ({ of, listing }: HeldListing) => {
      const given = { subject, listing };
      const first = await ask(of, { ...given, diagnoses: false });
      if (isWanted) setTold(first);
      if (isWanted) setDiagnosing(true);
      if (isWanted && earlier !== null) {
        const found = await ask("causes_left", { ...earlier, of, listing });
        if (isWanted) setLeft(found);
      }
      if (!isWanted || first.tick === null) return;
      const found = await amongDumps(subject, await ask(of, { ...given, diagnoses: true }));
      if (isWanted) setTold(found);
    };
    if (held !== null) {
      compare(held)
        .catch((error: EngineError) => isWanted && setFault(error.fault))
        .finally(() => isWanted && setDiagnosing(false));
    }
    return () => {
      isWanted = false;
      if (held !== null) abandon();
    };
  }, [subject, held, earlier]);
  return { told, left, isDiagnosing, fault };
}
