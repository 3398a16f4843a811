import type { CausesLeft, ClosestBug } from "../../report/diagnosis/dump_causes.ts";
import { besideOf, firstOf, isSameRun, type Subject } from "../../report/page_url.ts";
import type { EarlierCauses, LabSummary } from "../engine/protocol.ts";

export interface CheckedDump extends EarlierCauses {
  readonly isRight: boolean;
  /** Whether its cause was sure. The user has then been told to fix it. */
  readonly isOnly: boolean;
}

/** The dumps that the user has shown. They count as evidence for the causes of the next one. */
export class DumpsSoFar {
  /** The last dump of each run that is right or has causes, the newest first. */
  #seen: readonly CheckedDump[] = [];
  /** The last wrong dump, with its causes that are still open. */
  #open: CheckedDump | null = null;
  /** Set if no cause gives all of the last dumps that came together. */
  #unexplained: { readonly lab: string; readonly closest: ClosestBug | null } | null = null;

  scenariosOf(lab: string): string[] {
    return this.#seen.flatMap(({ subject }) => (subject.lab === lab && subject.scenario) || []);
  }

  /** The dumps of the lab's other runs, except those whose bug may have been fixed. */
  beside(own: Subject): CheckedDump[] {
    return this.#seen.filter(
      ({ subject, isOnly }) => subject.lab === own.lab && !isSameRun(subject, own) && !isOnly,
    );
  }

  /** The same dumps, as a link names them. */
  linkedBeside(own: Subject): string | null {
    return besideOf(this.beside(own).map((one) => ({ ...one, scenario: one.subject.scenario })));
  }

  /** The open causes of the last wrong dump, if it is from this run. A listing may rule some of them out. */
  causesOf(subject: Subject): EarlierCauses | null {
    return this.#open !== null && isSameRun(this.#open.subject, subject) ? this.#open : null;
  }

  /** As `closest` of {@link CausesLeft}, for the last dumps that came together. */
  closestOf({ lab }: Subject): CausesLeft["closest"] {
    return this.#unexplained?.lab === lab ? this.#unexplained.closest : undefined;
  }

  /** Replaces all dumps by those that a link names. A link can't name a run with the user's own flags, so its causes stay open. */
  replace({ id: lab, scenarios }: Pick<LabSummary, "id" | "scenarios">, linked: string): void {
    if (this.#open?.subject.scenario !== null) this.#open = null;
    this.#unexplained = null;
    this.#seen = linked.split(",").flatMap((one) => {
      const [scenario = "", given] = one.split(":");
      const right = scenarios.find(({ id }) => id === scenario)?.sha256;
      if (right === undefined) return [];
      const [subject, sha256] = [{ ...firstOf(lab), scenario }, given ?? right];
      return { subject, sha256, causes: [], isRight: sha256 === right, isOnly: false };
    });
  }

  /** Remembers a dump. Returns the wrong dump of another run whose causes it may narrow down. */
  add(own: CheckedDump): CheckedDump | null {
    const { subject, sha256, causes, isRight } = own;
    const open = this.#open;
    const isLater =
      open?.subject.lab === subject.lab &&
      !open.isOnly &&
      open.sha256 !== sha256 &&
      !isSameRun(open.subject, subject);
    const again = this.#seen.find((one) => isSameRun(one.subject, subject));
    // Another dump of the same run is from a changed program, so its wrong dumps so far no longer count.
    const isChanged = again !== undefined && again.sha256 !== sha256;
    const others = this.#seen.filter((one) => one !== again && (one.isRight || !isChanged));
    const isEvidence = subject.after === null && (isRight || causes.length > 0);
    this.#seen = isEvidence ? [own, ...others] : others;
    this.#open = causes.length === 0 ? null : own;
    return isLater ? open : null;
  }

  /** Keeps the causes that are left after {@link add} of `own`, which has returned `earlier`. */
  narrow(own: CheckedDump, earlier: CheckedDump | null, found: CausesLeft | null): void {
    const closest = found?.closest;
    this.#unexplained = closest === undefined ? null : { lab: own.subject.lab, closest };
    // Causes that fail the other dumps are no longer open.
    if (closest !== undefined) this.#open = null;
    if (found === null || found.left.length === 0) return;
    const causes = found.left;
    if (own.isRight) this.#open ??= earlier && { ...earlier, causes };
    else if (found.passed.length > 0 && this.#open === own) this.#open = { ...own, causes };
  }
}
