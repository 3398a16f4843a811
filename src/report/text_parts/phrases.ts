/**
 * Phrases shared by labs, layouts and formats. They aren't in difference_messages.ts, which the
 * Worker doesn't load at startup.
 */

export const IN_ANOTHER_ORDER = "in another order";
export const NOT_EXPECTED = "there, but not expected";
