import type { OrderName } from "./named_orders.ts";

/** The units in which a program may count a string's length by mistake. Layouts count bytes. */
export type CountedUnit = "characters" | "UTF-16 units";

/**
 * One mistake that explains every compared byte of the actual dump. `fields` are paths without
 * indexes: `units[].hp`.
 */
export type FilesCause =
  | { readonly kind: "byte-order"; readonly fields: readonly string[] }
  | {
      readonly kind: "width";
      readonly fields: readonly string[];
      /** Types as layouts name them: `u4le`. */
      readonly expected: string;
      readonly actual: string;
    }
  | {
      readonly kind: "nul";
      readonly fields: readonly string[];
      /** Whether the program adds a NUL; else it leaves one out. */
      readonly isAdded: boolean;
      /** Whether the string's length field changes with it. */
      readonly isCounted: boolean;
    }
  /** String lengths that count `unit` instead of bytes. */
  | { readonly kind: "length"; readonly fields: readonly string[]; readonly unit: CountedUnit }
  /** Padding as in C structs. `fields` are types of the layout, not paths. */
  | { readonly kind: "padding"; readonly fields: readonly string[] }
  | {
      readonly kind: "element-order";
      readonly fields: readonly string[];
      /** The field that elements are sorted by; null if by their own value. */
      readonly key: string | null;
      /** The sort order of each dump; null if no known order fits. */
      readonly expected: OrderName | null;
      readonly actual: OrderName | null;
    };
