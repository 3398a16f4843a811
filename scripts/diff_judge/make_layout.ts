import type { Choices } from "./choices.ts";
import type { Encoding, Extent, Field, IntegerKind, Kind, Layout, Structure } from "./model.ts";

const ENCODINGS: readonly Encoding[] = ["ASCII", "UTF-8", "UTF-16LE", "UTF-16BE"];
const MAX_LEVELS = 2;

/** A random, realistic layout: counts and lengths precede the fields that they describe. */
export function makeLayout(choices: Choices): Layout {
  const areBitsLittle = choices.rarely(4);
  return { main: new LayoutGenerator(choices).structure("t", 0, true), areBitsLittle };
}

class LayoutGenerator {
  private readonly choices: Choices;
  private types = 0;

  constructor(choices: Choices) {
    this.choices = choices;
  }

  /** With `hasEnd`, the last field may extend to the end of the stream. */
  structure(name: string, level: number, hasEnd: boolean): Structure {
    const { choices } = this;
    const fields: Field[] = [];
    const groups = choices.list(5 - 2 * level, () => {
      fields.push(...this.group(String.fromCharCode(97 + fields.length), level));
      return fields.length;
    });
    const id = String.fromCharCode(97 + fields.length);
    if (hasEnd && choices.rarely(3)) fields.push(this.toEnd(id, level));
    else if (groups.length === 0) fields.push(plain(id, this.whole()));
    return { name, fields };
  }

  private group(id: string, level: number): Field[] {
    const { choices } = this;
    switch (choices.below(12)) {
      case 1:
        return this.marked([plain(id, this.float())]);
      case 2:
        return this.marked([plain(id, this.text({ by: "zero" }))]);
      case 3:
        return this.marked([
          plain(
            id,
            this.text({
              by: "size",
              size: 2 + 2 * choices.below(4),
              isRestIgnored: choices.below(2) === 0,
            }),
          ),
        ]);
      case 4: {
        const kind = this.sized({ by: "length", of: `len_${id}` });
        return this.marked([plain(`len_${id}`, this.counting(id)), plain(id, kind)]);
      }
      case 5:
        return this.marked(this.bits(id));
      case 6:
      case 7:
        return this.marked([
          plain(`num_${id}`, this.counting(id)),
          this.listOf(id, level, { by: "count", of: `num_${id}` }),
        ]);
      case 8:
        return this.marked([this.listOf(id, level, { by: "number", count: 2 + choices.below(4) })]);
      case 9:
        return this.marked([
          plain(`has_${id}`, { ...this.whole(), bytes: 1, below: 2 }),
          { ...plain(id, this.element(id, level)), onlyIf: `has_${id}` },
        ]);
      case 10: {
        const cases = [null, this.type(level), this.type(level)];
        return this.marked([
          plain(`kind_${id}`, { ...this.whole(), bytes: 1, below: 3 }),
          plain(id, { is: "switch", on: `kind_${id}`, cases }),
        ]);
      }
      case 11:
        return this.marked(
          choices.below(2) === 0
            ? [plain(id, { is: "constant", bytes: [65, 66] })]
            : [
                plain(`len_${id}`, { ...this.counting(id), bytes: 4 }),
                plain(id, { is: "structure", type: this.type(level, true), size: `len_${id}` }),
              ],
        );
      default:
        return this.marked([plain(id, this.whole())]);
    }
  }

  private marked(fields: Field[]): Field[] {
    return fields.map((field) =>
      this.choices.rarely(8) ? { ...field, ignored: "it may" } : field,
    );
  }

  private toEnd(id: string, level: number): Field {
    return this.choices.below(3) === 0
      ? plain(id, this.sized({ by: "end" }))
      : this.listOf(id, level, { by: "end" });
  }

  private listOf(id: string, level: number, repeat: NonNullable<Field["repeat"]>): Field {
    const kind = this.element(id, level);
    const [first] = kind.is === "structure" ? kind.type.fields : [];
    const isKeyed =
      first?.kind.is === "whole" &&
      first.kind.counts === null &&
      first.kind.below === null &&
      first.repeat === null &&
      this.choices.rarely(3);
    return { ...plain(id, kind), repeat, key: isKeyed ? first.id : null };
  }

  /** A random type for a list element or an optional field. */
  private element(_id: string, level: number): Kind {
    switch (this.choices.below(4)) {
      case 1:
      case 2:
        return { is: "structure", type: this.type(level), size: null };
      case 3:
        return this.text({ by: "zero" });
      default:
        return this.whole();
    }
  }

  private type(level: number, hasEnd = false): Structure {
    const name = `t${this.types++}`;
    return level >= MAX_LEVELS
      ? { name, fields: [plain("a", this.whole())] }
      : this.structure(name, level + 1, hasEnd);
  }

  private whole(): IntegerKind {
    const bytes = this.choices.pick([1, 2, 4, 8] as const);
    const isLittle = !this.choices.rarely(3);
    return {
      is: "whole",
      bytes,
      isSigned: this.choices.rarely(4),
      isLittle,
      counts: null,
      below: null,
    };
  }

  private counting(id: string): IntegerKind {
    const kind = this.whole();
    return { ...kind, bytes: kind.bytes === 8 ? 4 : kind.bytes, isSigned: false, counts: id };
  }

  private float(): Kind {
    const bytes = this.choices.pick([4, 8] as const);
    return { is: "float", bytes, isLittle: !this.choices.rarely(3) };
  }

  private text(extent: Extent): Kind {
    return { is: "text", extent, encoding: this.choices.pick(ENCODINGS) };
  }

  private sized(extent: Extent): Kind {
    return this.choices.below(3) === 0 ? { is: "bytes", extent } : this.text(extent);
  }

  /** Bit fields followed by an integer. The integer is byte-aligned, so some bits may be unused. */
  private bits(id: string): Field[] {
    const widths = [
      1 + this.choices.below(12),
      ...this.choices.list(3, () => 1 + this.choices.below(12)),
    ];
    return [
      ...widths.map((bits, i) => plain(`${id}_${i}`, { is: "bits", bits })),
      plain(id, { ...this.whole(), bytes: 1 }),
    ];
  }
}

function plain(id: string, kind: Kind): Field {
  return { id, kind, onlyIf: null, repeat: null, ignored: null, key: null };
}
