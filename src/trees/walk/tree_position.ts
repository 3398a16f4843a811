import type { Path, PathStep } from "../path.ts";

/** The number of elements that both lists have, and whether the actual list has extra ones. */
export interface ListSize {
  readonly elements: number;
  readonly hasAdded: boolean;
}

/** Represents all paths that differ only in their indexes, such as `units[].hp`. */
export class PathPattern {
  readonly listSize: ListSize | null;
  private readonly isInList: boolean;
  private parts: Map<string, PathPattern> | null = null;
  private elements: PathPattern | null = null;
  /** The difference groups at these paths, maintained by `FindingCollector`. */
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
  /** NO_NODE for a file that lacks the node. */
  readonly expectedNode: number;
  readonly actualNode: number;
  /** The member that identifies this element, if any. */
  readonly key: string | null;
  /** Whether this is an element of a list longer than `maxPaired`. */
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
