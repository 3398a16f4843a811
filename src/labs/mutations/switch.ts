/** Thrown in the middle of a mutant's step when its fuel is used up: it would never end, or take too long. */
export class OutOfFuel extends Error {
  constructor() {
    super("the mutant exceeded its work limit");
    this.name = "OutOfFuel";
  }
}

/** The locations of a lab's mutations, by mutation number. Index 0 is unused. */
export interface MutationPlaces {
  /** The first mutation at the same place. Only one mutation per place can be on. */
  readonly slots: readonly number[];
  /** The function that the mutation changes; 0 if it is outside of functions. */
  readonly bodies: readonly number[];
  /** The mutations that change a constant. */
  readonly in_constants: readonly number[];
  readonly region_count: number;
  readonly body_count: number;
}

/** Controls a lab's instrumented simulation while it runs. Each lab has one. src/build generates the code that uses it. */
export class Switch {
  /** By slot: which of its mutations is on, from 1; 0 if none is. Small numbers keep the generated code short. */
  readonly s: Uint16Array;
  /** By function: whether to run its instrumented copy (1) or the plain one (0). */
  readonly b: Uint8Array;
  /** The remaining fuel. A loop iteration costs one unit, and so do eight allocated words. */
  f = 0;
  /** By region of the sources: 1 if a run has executed it since {@link forget}. Only recorded while {@link watch} is on. */
  readonly c: Uint8Array;
  /** Functions that set the modules' constants, in the order in which the modules were loaded. */
  private readonly constants: (() => void)[] = [];
  /** By mutation: 1 if it changes a constant. Switching it sets all constants again. */
  private readonly changesConstant: Uint8Array;
  /** By mutation: its slot and its function. */
  private readonly slots: Uint16Array;
  private readonly bodies: Uint16Array;
  private on: readonly number[] = [];
  private isWatching = false;
  /** Stays true if the runtime kills a request in the middle of {@link select}. The next call then starts afresh. */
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

  /** Starts or stops recording which regions are executed. Only the instrumented copies record that. */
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

  /** Makes a typed array. Its memory costs fuel, because a mutant may ask for far too much. */
  array<A>(Type: new (length: number) => A, length: unknown): A {
    if (typeof length === "number") {
      this.f -= length >>> 3;
      if (this.f < 0) this.out();
    }
    return new Type(length as number);
  }
}
