/**
 * Characters beside a number that may belong to it, or to the text around it. One file alone can't
 * tell: `65.` is a float beside `65.0`, but ends a sentence beside `66.`.
 */
export interface Punctuation {
  /** Empty for an ordinary minus sign too, which always belongs to the number. */
  readonly sign: "" | "+" | "-" | "+-";
  /** Whether the sign touches the previous number, as in a range or a date. */
  readonly mayBeHyphen: boolean;
  /** A point after the number. After an integer, it is either a full stop or a decimal point. */
  readonly point: "none" | "full-stop" | "either";
}

export const NO_PUNCTUATION: Punctuation = { sign: "", mayBeHyphen: false, point: "none" };

interface NumberPair {
  /** Whether either number is a float. */
  readonly hasFloat: boolean;
  readonly isZero: boolean;
  /** Whether either of the two previous numbers is a float. */
  readonly followsFloat: boolean;
}

/** Whether all punctuation in which two numbers differ belongs to the numbers themselves. */
export function isPartOfNumbers(a: Punctuation, b: Punctuation, pair: NumberPair): boolean {
  if (a.point !== b.point) {
    const points = [a.point, b.point];
    if (!pair.hasFloat || !points.includes("either")) return false;
  }
  if (a.sign === b.sign && a.mayBeHyphen === b.mayBeHyphen) return true;
  if ((a.mayBeHyphen || b.mayBeHyphen) && !pair.followsFloat) return false;
  // `+-0.5` may mean "plus or minus", so it never equals `-0.5`.
  const signs = [a.sign, b.sign];
  if (signs.includes("+-") && !signs.includes("+")) return false;
  // An integer with a plus sign may be a phone number or an offset.
  return pair.hasFloat || pair.isZero;
}
