import { joinList } from "../../base/text/lists.ts";
import type { IntegerField, Layout, RepeatField } from "../../dumps/layout/layout.ts";
import {
  bigEndian,
  constantText,
  layoutEditor,
  mapFieldValue,
  withType,
} from "../../dumps/layout/layout_bugs.ts";
import type { BugDefinition } from "../parts/bug.ts";

const MAGIC = "magic";
const ROLE = "nodes[].role";

/**
 * Builds the encoding bugs for the fields that all cluster dumps share: the magic, roles, counts
 * and node order. `roles` are the role names, by enum value.
 */
export function clusterEncodingBugs<C>(
  layout: Layout<C>,
  magic: string,
  roles: readonly [string, string, string],
) {
  type EncodingBug = BugDefinition<Layout<C>>;
  const { changed, at } = layoutEditor(layout);
  const correctRoles = `${roles.map((role, i) => `${role} = ${i}`).join(", ")}.`;
  const rolesAs = ([first, second, third]: readonly number[]): string =>
    `${roles[0]} is ${first}, ${roles[1]} ${second} and ${roles[2]} ${third}.`;

  return {
    /** `wrong` is the magic with a different last digit. */
    magicDigit: (wrong: string): EncodingBug => ({
      id: "magic-digit",
      title: "The magic ends with a wrong digit",
      description: `The magic is ${wrong} instead of ${magic}.`,
      effect: "Only byte 7 differs.",
      cause: "A typo, or the version number of a later lab.",
      runbook: "magic",
      fix: `Write the eight bytes ${magic}.`,
      variants: at(MAGIC, () => [constantText(MAGIC, wrong)]),
    }),

    /** `wrong` is the magic without one character, which `lacking` describes. */
    magicShort: (wrong: string, lacking: string): EncodingBug => ({
      id: "magic-short",
      title: "The magic is one byte short",
      description: `The magic is the seven bytes ${wrong}.`,
      effect: `Everything from byte ${[...magic].findIndex((letter, i) => letter !== wrong[i])} on comes one byte early.`,
      cause: `A typo: the ${lacking} was left out.`,
      runbook: "magic",
      fix: `Write the eight bytes ${magic}.`,
      variants: at(MAGIC, () => [constantText(MAGIC, wrong)]),
    }),

    magicNul: {
      id: "magic-nul",
      title: "The magic is followed by a NUL",
      description: "The magic is written with a terminating NUL, nine bytes in all.",
      effect: "Everything from byte 8 on comes one byte late.",
      cause: "C and C++: sizeof of a string literal, or strcpy, counts the terminator.",
      runbook: "magic",
      fix: "Write eight bytes: strlen of the literal, or sizeof - 1.",
      variants: at(MAGIC, () => [constantText(MAGIC, `${magic}\0`)]),
    } satisfies EncodingBug,

    rolesBackwards: (id: string, effect: string): EncodingBug => ({
      id,
      title: "The roles are numbered backwards",
      description: `${roles[2]} is 0, ${roles[1]} 1 and ${roles[0]} 2.`,
      effect,
      cause: "The enum declares the leader first, and its ordinal is written.",
      runbook: "role",
      fix: correctRoles,
      variants: at(ROLE, (role) => [mapFieldValue(role, (value) => 2 - value)]),
    }),

    rolesFromOne: {
      id: "role-from-one",
      title: "The roles are numbered from 1",
      description: rolesAs([1, 2, 3]),
      effect: "The role of every node differs.",
      cause: "Protocol buffers, or a language whose enums begin at 1.",
      runbook: "role",
      fix: correctRoles,
      variants: at(ROLE, (role) => [mapFieldValue(role, (value) => value + 1)]),
    } satisfies EncodingBug,

    roleAsInteger: {
      id: "role-u32",
      title: "The role is a u32",
      description: "The role is written as a little-endian u32 instead of one byte.",
      effect: "Every node has three extra zero bytes.",
      cause: "C and C++: an enum is an int, and was written as one.",
      runbook: "role",
      fix: "Write one byte: convert the enum to uint8_t first.",
      variants: at(ROLE, (role) => [withType(role as IntegerField<unknown>, "u32le")]),
    } satisfies EncodingBug,

    bigEndian: {
      id: "big-endian",
      title: "Integers are big-endian",
      description: "Every integer is written with its most significant byte first.",
      effect: "Nearly all integers differ, starting with node_count.",
      cause: "Network byte order by habit: htonl, Java's DataOutputStream, Go's binary.BigEndian.",
      runbook: null,
      fix: "Write every integer in little-endian order.",
      variants: changed(bigEndian),
    } satisfies EncodingBug,

    /** Writes the counts and lengths with these names as u64. */
    wideLengths: (...names: readonly string[]): EncodingBug => ({
      id: "lengths-u64",
      title: "Counts and lengths are u64",
      description: `${joinList(names)} are written as u64.`,
      effect: "Each of them is followed by four extra zero bytes, from byte 12 on.",
      cause: "size_t, usize or Rust's bincode, which writes every length as a u64.",
      runbook: "node_count",
      fix: "Write u32.",
      variants: changed((field) =>
        field.kind === "integer" && names.includes(field.name)
          ? [withType(field, "u64le")]
          : [field],
      ),
    }),

    nodesDescending: {
      id: "nodes-descending",
      title: "Nodes are in descending order",
      description: "The nodes are written with the highest id first.",
      effect: "The id of the first node differs.",
      cause: "A loop that counts down, a stack, or a map that is iterated backwards.",
      runbook: "node-id",
      fix: "Write the nodes in ascending id order.",
      variants: at("nodes", (field) => {
        const nodes = field as RepeatField<C>;
        const items = (cluster: C) => {
          const all = nodes.items(cluster);
          return { length: all.length, at: (i: number) => all.at(all.length - 1 - i) };
        };
        return [{ ...nodes, items }];
      }),
    } satisfies EncodingBug,
  };
}
