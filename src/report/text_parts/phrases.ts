/** Phrases that labs, layouts and formats share. They aren't in difference_messages.ts, because the Worker starts without that file. */

export const IN_ANOTHER_ORDER = "in another order";
export const NOT_EXPECTED = "there, but not expected";
