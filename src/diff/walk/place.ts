import type { Path, Step } from "../../formats/path.ts";
import type { Difference } from "../difference.ts";

/** The places whose paths differ only in their indexes, such as `units[].hp`. */
export class Kind {
  readonly among: Difference["among"];
  private readonly isInList: boolean;
  /** Most kinds have no parts. */
  private parts: Map<string, Kind> | null = null;
  private elements: Kind | null = null;
  /** The groups of differences in such places, for whoever collects them. */
  groups: Map<string, unknown> | null = null;

  constructor(among: Difference["among"] = null, isInList = false) {
    this.among = among;
    this.isInList = isInList;
  }

  member(name: string, repeat: () => number): Kind {
    // Outside of lists, a place occurs only once and needn't be kept.
    if (!this.isInList) return new Kind();
    const before = repeat();
    const key = before === 0 ? name : `${name}\n${before}`;
    this.parts ??= new Map();
    let kind = this.parts.get(key);
    if (kind === undefined) {
      kind = new Kind(this.among, true);
      this.parts.set(key, kind);
    }
    return kind;
  }

  element(among: NonNullable<Difference["among"]>): Kind {
    this.elements ??= new Kind(this.isInList ? null : among, true);
    return this.elements;
  }
}

/** Where the differ is. The path is only made when it is shown. */
export interface Place {
  readonly kind: Kind;
  readonly above: Place | null;
  readonly depth: number;
  readonly isElement: boolean;
  step(): Step;
}

export function pathOf(place: Place): Path {
  const steps: Step[] = [];
  for (let at = place; at.above !== null; at = at.above) steps.push(at.step());
  return steps.reverse();
}
