import type { Path, PathStep } from "../path.ts";

/** The number of paired elements in a list, and whether the actual list has others too. */
export interface ListSize {
  readonly elements: number;
  readonly hasAdded: boolean;
}

/** Represents all paths that differ only in their indexes, such as `units[].hp`. */
export class PathPattern {
  readonly listSize: ListSize | null;
  private readonly isInList: boolean;
  /** Created on demand, because most patterns have no members. */
  private parts: Map<string, PathPattern> | null = null;
  private elements: PathPattern | null = null;
  /** The groups of differences at these paths, which the differ's collector maintains. */
  groups: Map<string, unknown> | null = null;

  constructor(listSize: ListSize | null = null, isInList = false) {
    this.listSize = listSize;
    this.isInList = isInList;
  }

  member(name: string, repeat: () => number): PathPattern {
    // Outside lists, a path occurs only once and needn't be cached.
    if (!this.isInList) return new PathPattern();
    const before = repeat();
    const key = before === 0 ? name : `${name}\n${before}`;
    this.parts ??= new Map();
    let kind = this.parts.get(key);
    if (kind === undefined) {
      kind = new PathPattern(this.listSize, true);
      this.parts.set(key, kind);
    }
    return kind;
  }

  element(listSize: ListSize): PathPattern {
    this.elements ??= new PathPattern(this.isInList ? null : listSize, true);
    return this.elements;
  }
}

/** The differ's position in both trees. The path is only built when it is shown. */
export interface TreePosition {
  readonly kind: PathPattern;
  readonly above: TreePosition | null;
  readonly depth: number;
  readonly isElement: boolean;
  /** The expected and the actual node; NONE if that file lacks it. */
  readonly expectedNode: number;
  readonly actualNode: number;
  /** The member that names this element, if there is one. */
  readonly key: string | null;
  /** Whether it is an element of a list that is longer than `maxPaired`. */
  readonly isTooLong: boolean;
  step(): PathStep;
}

/** The position of a member. `repeat` counts the earlier members of the same name. */
export function memberPosition(
  above: TreePosition,
  name: string,
  repeat: () => number,
  expectedNode: number,
  actualNode: number,
): TreePosition {
  return {
    kind: above.kind.member(name, repeat),
    above,
    depth: above.depth + 1,
    isElement: false,
    expectedNode,
    actualNode,
    key: null,
    isTooLong: false,
    step: () => (repeat() === 0 ? { name } : { name, repeat: repeat() }),
  };
}

export function buildTreePath(place: TreePosition): Path {
  const steps: PathStep[] = [];
  for (let at = place; at.above !== null; at = at.above) steps.push(at.step());
  return steps.reverse();
}
