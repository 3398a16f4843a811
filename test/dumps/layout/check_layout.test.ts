import { describe, expect, test } from "vitest";
import {
  type AnyField,
  enum8,
  f64le,
  group,
  i8,
  i32le,
  integerOrNone,
  repeat,
  repeatKeyed,
  repeatNodes,
  text,
  u8,
  u16le,
  u32le,
  u64le,
  utf8,
} from "../../../src/dumps/layout/layout.ts";
import { LABS } from "../../../src/labs/index.ts";
import { checkLayout } from "../../support/check_layout.ts";

const zero = () => 0;
const empty = () => [];
const word = () => "";
const count = u8("count", zero);
const names = (length: number) => Array.from({ length }, (_, i) => `name ${i}`);

describe("accepts a layout with", () => {
  test.each<[string, readonly AnyField[]]>([
    ["one field", [count]],
    ["a length of any integer type", [i32le("len", zero), utf8("word", "len", word)]],
    ["the same name in two groups", [group("a", count), group("b", count)]],
    ["256 names of a u8", [enum8("role", names(256), zero)]],
    [
      "a sentinel at each end",
      [integerOrNone("i8", "a", -128, zero), integerOrNone("u8", "b", 255, zero)],
    ],
    [
      "a sentinel of 64 bits",
      [integerOrNone("u64le", "a", { hi: 0xffff_ffff, lo: 0xffff_ffff }, zero)],
    ],
    ["a sentinel beside names", [{ ...enum8("role", ["a", "b"], zero), none: 255 }]],
    ["a key of text", [count, repeatKeyed("map", "count", "key", empty, text("key", 2, word))]],
    ["a key of an integer", [count, repeatKeyed("map", "count", "key", empty, u64le("key", zero))]],
    [
      "a key in a group",
      [count, repeatKeyed("map", "count", "id.raw", empty, group("id", u8("raw", zero)))],
    ],
    [
      "two repeats of nodes side by side",
      [
        count,
        repeatNodes("a", "count", empty, u8("id", zero)),
        repeatNodes("b", "count", empty, u8("id", zero)),
      ],
    ],
  ])("%s", (_, layout) => {
    expect(() => checkLayout(layout)).not.toThrow();
  });

  test.each(LABS)("the fields of $id", ({ layout }) => {
    checkLayout(layout);
  });
});

describe("rejects a layout, with the path of the wrong field, for", () => {
  const item = u8("a", zero);
  test.each<[string, readonly AnyField[], string]>([
    ["no fields", [], "the layout: it needs at least one field"],
    ["an empty group", [group("a", group("b"))], "a.b: it needs at least one field"],
    [
      "elements without fields",
      [count, repeat("a", "count", empty)],
      "a[]: it needs at least one field",
    ],
    ["an empty name", [u8("", zero)], "the layout: field 0, counted from 0, has an empty name"],
    [
      "an empty name inside",
      [group("a", item, u8("", zero))],
      "a: field 1, counted from 0, has an empty name",
    ],
    [
      "a dot",
      [u8("a.b", zero)],
      'a.b: its name is "a.b"; names can\'t contain dots, brackets or spaces',
    ],
    [
      "a bracket",
      [group("g", u8("a[", zero))],
      'g.a[: its name is "a["; names can\'t contain dots, brackets or spaces',
    ],
    [
      "a bracket that closes",
      [u8("]", zero)],
      ']: its name is "]"; names can\'t contain dots, brackets or spaces',
    ],
    [
      "a space",
      [u8("a b", zero)],
      'a b: its name is "a b"; names can\'t contain dots, brackets or spaces',
    ],
    ["the same name twice", [item, text("a", 1, word)], "a: an earlier field has the same name"],
    [
      "the same name twice in an element",
      [count, repeat("r", "count", empty, group("a", item), item)],
      "r[].a: an earlier field has the same name",
    ],
    [
      "a count that names no field",
      [repeat("r", "count", empty, item)],
      'r: its count is "count"; expected the name of an earlier integer',
    ],
    [
      "a count that comes later",
      [repeat("r", "count", empty, item), count],
      'r: its count is "count"; expected the name of an earlier integer',
    ],
    [
      "a repeat that counts itself",
      [repeat("count", "count", empty, item)],
      'count: its count is "count"; expected the name of an earlier integer',
    ],
    [
      "a count held by a text",
      [text("count", 1, word), repeat("r", "count", empty, item)],
      'r: its count is "count"; expected the name of an earlier integer',
    ],
    [
      "a count held by a binary64",
      [f64le("count", zero), repeat("r", "count", empty, item)],
      'r: its count is "count"; expected the name of an earlier integer',
    ],
    [
      "a count held by a group",
      [group("g", count), repeat("r", "g", empty, item)],
      'r: its count is "g"; expected the name of an earlier integer',
    ],
    [
      "a count in another group",
      [group("g", count), repeat("r", "count", empty, item)],
      'r: its count is "count"; expected the name of an earlier integer',
    ],
    [
      "a count that may be missing",
      [integerOrNone("u8", "n", 255, zero), repeat("r", "n", empty, item)],
      'r: its count is "n", which may be none; expected an integer that always has a value',
    ],
    [
      "a negative length",
      [text("t", -1, word)],
      "t: its length is -1; expected a positive integer or a field name",
    ],
    [
      "a length that names no field",
      [count, repeat("r", "count", empty, item, utf8("t", "len", word))],
      'r[].t: its length is "len"; expected the name of an earlier integer',
    ],
    ["no names", [enum8("e", [], zero)], "e: it has 0 names; u8 allows 1 to 256"],
    [
      "257 names of a u8",
      [enum8("e", names(257), zero)],
      "e: it has 257 names; u8 allows 1 to 256",
    ],
    [
      "129 names of an i8",
      [{ ...i8("e", zero), names: names(129) }],
      "e: it has 129 names; i8 allows 1 to 128",
    ],
    [
      "a sentinel too large",
      [integerOrNone("u16le", "s", 0xffff_ffff, zero)],
      "s: none is 4294967295; expected a value that u16le can hold exactly",
    ],
    [
      "a negative sentinel",
      [group("g", integerOrNone("u32le", "s", -1, zero))],
      "g.s: none is -1; expected a value that u32le can hold exactly",
    ],
    [
      "a sentinel that is rounded",
      [integerOrNone("u64le", "s", 2 ** 64 - 1, zero)],
      "s: none is 18446744073709552000; expected a value that u64le can hold exactly",
    ],
    [
      "a sentinel that has a name",
      [{ ...enum8("e", ["on", "off"], zero), none: 1 }],
      'e: none is 1, which is also the value of "off"',
    ],
    [
      "a key that names no field",
      [count, repeatKeyed("m", "count", "key", empty, item)],
      'm: its key is "key"; expected a text or integer field of its elements',
    ],
    [
      "a binary64 as key",
      [count, repeatKeyed("m", "count", "key", empty, f64le("key", zero))],
      'm: its key is "key"; expected a text or integer field of its elements',
    ],
    [
      "a key outside of the elements",
      [count, repeatKeyed("m", "count", "count", empty, item)],
      'm: its key is "count"; expected a text or integer field of its elements',
    ],
    [
      "a repeat in elements with a key",
      [
        count,
        repeatKeyed(
          "m",
          "count",
          "a",
          empty,
          item,
          group("g", count, repeat("r", "count", empty, u16le("b", zero))),
        ),
      ],
      "m[].g.r: a repeat can't be inside m, whose elements have a key",
    ],
    [
      "nodes inside a repeat",
      [
        count,
        repeat("r", "count", empty, u32le("n", zero), repeatNodes("nodes", "n", empty, item)),
      ],
      "r[].nodes: the cluster's nodes can't be inside another repeat",
    ],
    [
      "nodes inside nodes",
      [count, repeatNodes("nodes", "count", empty, repeatNodes("nodes", "count", empty, item))],
      "nodes[].nodes: the cluster's nodes can't be inside another repeat",
    ],
  ])("%s", (_, layout, message) => {
    expect(() => checkLayout(layout)).toThrow(new Error(message));
  });
});
