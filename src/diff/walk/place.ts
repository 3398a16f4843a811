import type { Path, Step } from "../../formats/path.ts";

/** How many elements both files have in a list, and whether the actual one has more. */
export interface Among {
  readonly elements: number;
  readonly hasAdded: boolean;
}

/** The places whose paths differ only in their indexes, such as `units[].hp`. */
export class Kind {
  readonly among: Among | null;
  private readonly isInList: boolean;
  /** Most kinds have no parts. */
  private parts: Map<string, Kind> | null = null;
  private elements: Kind | null = null;
  /** The groups of differences in such places, for whoever collects them. */
  groups: Map<string, unknown> | null = null;

  constructor(among: Among | null = null, isInList = false) {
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

  element(among: Among): Kind {
    this.elements ??= new Kind(this.isInList ? null : among, true);
    return this.elements;
  }
}

/** Where the differ is. The path is only made when it is shown. */
export interface TreePosition {
  readonly kind: Kind;
  readonly above: TreePosition | null;
  readonly depth: number;
  readonly isElement: boolean;
  /** The expected and the actual node; NONE if that file lacks it. */
  readonly one: number;
  readonly other: number;
  /** The member that names this element, if there is one. */
  readonly key: string | null;
  /** Whether it is an element of a list that is longer than `maxPaired`. */
  readonly isTooLong: boolean;
  step(): Step;
}

/** The place of a member. `repeat` counts the earlier ones of the same name. */
export function memberPlace(
  above: TreePosition,
  name: string,
  repeat: () => number,
  one: number,
  other: number,
): TreePosition {
  return {
    kind: above.kind.member(name, repeat),
    above,
    depth: above.depth + 1,
    isElement: false,
    one,
    other,
    key: null,
    isTooLong: false,
    step: () => (repeat() === 0 ? { name } : { name, repeat: repeat() }),
  };
}

export function pathOf(place: TreePosition): Path {
  const steps: Step[] = [];
  for (let at = place; at.above !== null; at = at.above) steps.push(at.step());
  return steps.reverse();
}
