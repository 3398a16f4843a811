import type { JsonWhat } from "./json_places.ts";

/**
 * The differences of form, which change no value of JSON, with their names for --ignore. Each name has a space, so that it hides no
 * usual member. They stand apart from the comparison of JSON, because reports name them, and the Worker loads their words at its start.
 */
export const FORMS: { readonly [what in JsonWhat]?: string } = {
  name: "value spelling",
  spelling: "value spelling",
  members: "member order",
};
