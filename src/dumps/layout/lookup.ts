/**
 * Resolves the name of a count, length or flag among the fields declared so far. Searches from the
 * current group or element outwards; `header.count` is the `count` field of the nearest `header`.
 * Doesn't look inside repeats or optional fields, where a name may match several fields or none.
 */
export class FieldLookup<Integer> {
  private readonly outer: FieldLookup<Integer> | null;
  /** Integers and groups; null for every other field. */
  private readonly members = new Map<string, Integer | FieldLookup<Integer> | null>();

  constructor(outer: FieldLookup<Integer> | null = null) {
    this.outer = outer;
  }

  /**
   * Adds a field. `integer` is what {@link find} will return for it; null if the field isn't an
   * integer.
   */
  add(name: string, integer: Integer | null): void {
    this.members.set(name, integer);
  }

  /** Adds a group and returns its own lookup, to which the group's fields must be added. */
  addGroup(name: string): FieldLookup<Integer> {
    const group = new FieldLookup<Integer>(this);
    this.members.set(name, group);
    return group;
  }

  /** Finds the earlier integer field with this path, or returns null. */
  find(path: string): Integer | null {
    const names = path.split(".");
    if (!this.members.has(names[0] as string)) return this.outer?.find(path) ?? null;
    let member: Integer | FieldLookup<Integer> | null = this;
    for (const name of names) {
      if (!(member instanceof FieldLookup)) return null;
      member = member.members.get(name) ?? null;
    }
    return member instanceof FieldLookup ? null : member;
  }
}
