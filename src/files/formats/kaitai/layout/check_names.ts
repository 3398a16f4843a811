import { plural } from "../../../../base/text/plural.ts";
import type { Work, YieldCounter } from "../../../../base/work.ts";
import { refuse, type SourceLocation } from "../../../../base/yaml/layout_error.ts";
import { type Expression, operandsOf } from "../expressions/parse_expression.ts";
import {
  expressionsOfRule,
  type FieldType,
  type LayoutField,
  type LayoutType,
  possibleTypes,
} from "./field_type.ts";
import { findEnum, type LayoutNames, mainOf } from "./layout_names.ts";

/** The cost of reading or checking one type or field of a layout, in work units. */
export const UNITS_PER_PART = 20;

/** Rejects a layout that uses undefined names, before any dump is read. */
export function* checkNames(names: LayoutNames, counter: YieldCounter): Work<void> {
  const { files } = names;
  const checkArguments = (field: LayoutField, from: LayoutType): void => {
    for (const type of possibleTypes(field.type)) {
      if (type.kind !== "own") continue;
      const { params, name } = names.typeOf(type.path, from, field);
      const argumentCount = type.args.length;
      if (argumentCount !== params.length) {
        refuse(
          field,
          `${field.id} passes ${plural(argumentCount, "argument")}, but ${name} takes ${params.length}`,
        );
      }
    }
  };
  function* check(type: LayoutType): Work<void> {
    checkUniqueNames(type);
    for (const field of type.fields) {
      checkArguments(field, type);
      if (field.enum !== null) names.enumOf(field.enum, type, field);
      if (field.key !== null) checkKey(field.key, field, type, names);
      for (const expression of expressionsOf(field)) {
        checkExpression(expression, type, field, files);
      }
      if (counter.shouldYieldAfter(UNITS_PER_PART)) yield;
    }
    for (const inner of type.types.values()) yield* check(inner);
  }
  for (const type of new Set(files.values())) yield* check(type);
}

function checkKey(key: string, field: LayoutField, from: LayoutType, names: LayoutNames): void {
  const { type, repeat } = field;
  if (type.kind !== "own" || repeat === null) {
    refuse(field, `${field.id} has -assay-key, which only applies to a list of structures`);
  }
  const element = names.typeOf(type.path, from, field);
  const keyField = element.fields.find(({ id }) => id === key);
  // Allow "switch", because a number with a computed byte order is modelled as one.
  const isKey =
    keyField?.repeat === null && /^(integer|float|text|bits|switch|own)$/.test(keyField.type.kind);
  if (!isKey)
    refuse(
      field,
      `-assay-key is ${key}; expected a field of ${element.name} that is a number, string or structure`,
    );
}

/** Rejects duplicate names, which expressions and reports couldn't tell apart. */
function checkUniqueNames({ fields, params, instances }: LayoutType): void {
  const seen = new Set(params.map(({ id }) => id));
  for (const field of fields) {
    if (seen.has(field.id) || instances.has(field.id)) {
      refuse(field, `duplicate name ${field.id} in this type`);
    }
    seen.add(field.id);
  }
}

/**
 * Checks the names in a field's expression. Instances aren't followed: they are parsed only when
 * needed.
 */
function checkExpression(
  expression: Expression,
  type: LayoutType,
  place: SourceLocation,
  files: ReadonlyMap<string, LayoutType>,
): void {
  const needs = (of: LayoutType, name: string) => {
    if (name.startsWith("_") || hasMember(of, name)) return;
    refuse(place, `unknown name ${name} in ${of.name}; expected a field, param or instance`);
  };
  if (expression.kind === "name") needs(type, expression.name);
  if (expression.kind === "member") {
    const { of, name } = expression;
    if (of.kind === "name" && of.name === "_root") needs(mainOf(type), name);
  }
  if (expression.kind === "member-of-enum") {
    const { path } = expression;
    const members = findEnum(type, path.slice(0, -1), files)?.members;
    if (!members?.has(path.at(-1) ?? "")) {
      refuse(place, `unknown enum value ${path.join("::")}`);
    }
  }
  for (const part of operandsOf(expression)) checkExpression(part, type, place, files);
}

/**
 * The names that expressions may use in each type, cached: a layout may have thousands, each used
 * often.
 */
const members = new WeakMap<LayoutType, ReadonlySet<string>>();

function hasMember(type: LayoutType, name: string): boolean {
  const { fields, params, instances } = type;
  const known =
    members.get(type) ??
    new Set([...[...params, ...fields].map(({ id }) => id), ...instances.keys()]);
  members.set(type, known);
  return known.has(name);
}

function expressionsOf({ condition, repeat, valid, type }: LayoutField): Expression[] {
  const rules = valid.flatMap(expressionsOfRule);
  const others = [condition, repeat?.kind === "to-end" ? null : (repeat?.rule ?? null)];
  return [...others.filter((expression) => expression !== null), ...rules, ...expressionsIn(type)];
}

function expressionsIn(type: FieldType): readonly Expression[] {
  if (type.kind === "switch") {
    const all = type.cases.flatMap(([key, caseType]) => [key, ...expressionsIn(caseType)]);
    return [type.on, ...all, ...(type.other === null ? [] : expressionsIn(type.other))];
  }
  const size = "extent" in type ? (type.extent?.size ?? null) : null;
  const args = type.kind === "own" ? type.args : [];
  return size === null ? args : [size, ...args];
}
