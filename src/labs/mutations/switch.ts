/**
 * The build compiles all of a lab's mutations into one instrumented simulation, in which each
 * function also has a plain copy. A Switch selects the active mutations at run time, and runs the
 * instrumented copy only of the functions that they change. It also meters fuel (a work budget,
 * which stops endless loops) and records code coverage.
 */

/** Thrown when a mutant exhausts its work budget, usually in an endless loop. */
export class OutOfFuel extends Error {
  constructor() {
    super("the mutant exceeded its work limit");
    this.name = "OutOfFuel";
  }
}

/** The locations of a lab's mutations, by mutation number. Index 0 is unused. */
export interface MutationPlaces {
  /**
   * The mutation's slot: the number of the first mutation of the same code. Only one mutation per
   * slot can be on.
   */
  readonly slots: readonly number[];
  /** The index of the function that the mutation changes; 0 for top-level code. */
  readonly bodies: readonly number[];
  /** The mutations that change a constant. */
  readonly in_constants: readonly number[];
  readonly region_count: number;
  readonly body_count: number;
}

/** Controls one lab's instrumented simulation. src/build generates the code that reads it. */
export class Switch {
  /**
   * By slot: which of its mutations is on, from 1, or 0 for none. Small numbers shorten generated
   * code.
   */
  readonly s: Uint16Array;
  /** By function: whether to run its instrumented copy (1) or the plain one (0). */
  readonly b: Uint8Array;
  /** The remaining fuel. A loop iteration costs one unit, and so do eight allocated words. */
  f = 0;
  /** By code region: 1 if it ran since {@link forget}. Only recorded while {@link watch} is on. */
  readonly c: Uint8Array;
  /** The functions that initialise each module's constants, in load order. */
  private readonly constants: (() => void)[] = [];
  /** By mutation: 1 if it changes a constant, so switching it must reinitialise all constants. */
  private readonly changesConstant: Uint8Array;
  /** By mutation: its slot and its function. */
  private readonly slots: Uint16Array;
  private readonly bodies: Uint16Array;
  private on: readonly number[] = [];
  private isWatching = false;
  /**
   * Stays true if the runtime kills a request during {@link select}, so the next call resets
   * everything.
   */
  private isSelecting = false;

  constructor({ slots, bodies, in_constants, region_count, body_count }: MutationPlaces) {
    this.s = new Uint16Array(slots.length);
    this.slots = Uint16Array.from(slots);
    this.b = new Uint8Array(body_count);
    this.bodies = Uint16Array.from(bodies);
    this.c = new Uint8Array(region_count);
    this.changesConstant = new Uint8Array(slots.length);
    for (const number of in_constants) this.changesConstant[number] = 1;
  }

  /** Registers a function that sets constants of a module, and calls it. */
  constant(make: () => void): void {
    this.constants.push(make);
    make();
  }

  /** Switches these mutations on, at most one per slot, and all others off. */
  select(mutations: readonly number[]): void {
    const before = this.on;
    const wasCutShort = this.isSelecting;
    if (before === mutations && !wasCutShort) return;
    this.isSelecting = true;
    if (wasCutShort) this.s.fill(0);
    this.on = mutations;
    for (const mutation of before) this.s[this.slotOf(mutation)] = 0;
    for (const mutation of mutations) {
      const slot = this.slotOf(mutation);
      this.s[slot] = mutation - slot + 1;
    }
    this.chooseBodies();
    if (wasCutShort || this.changeConstants(before) || this.changeConstants(mutations)) {
      for (const make of this.constants) make();
    }
    this.isSelecting = false;
  }

  /** Starts or stops recording coverage, which requires running the instrumented copies. */
  watch(isWatching: boolean): void {
    this.isWatching = isWatching;
    this.chooseBodies();
  }

  private chooseBodies(): void {
    this.b.fill(this.isWatching ? 1 : 0);
    for (const mutation of this.on) this.b[this.bodies[mutation] as number] = 1;
  }

  slotOf(mutation: number): number {
    return this.slots[mutation] as number;
  }

  private changeConstants(mutations: readonly number[]): boolean {
    return mutations.some((mutation) => this.changesConstant[mutation] === 1);
  }

  forget(): void {
    this.c.fill(0);
  }

  out(): never {
    throw new OutOfFuel();
  }

  /** Allocates a typed array and charges fuel for it, because a mutant may ask for far too much. */
  array<A>(Type: new (length: number) => A, length: unknown): A {
    if (typeof length === "number") {
      this.f -= length >>> 3;
      if (this.f < 0) this.out();
    }
    return new Type(length as number);
  }
}
