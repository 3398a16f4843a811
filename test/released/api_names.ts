interface Schema {
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly default?: unknown;
  readonly enum?: readonly (string | number)[];
  readonly const?: string | number;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
}

interface Operation {
  readonly parameters?: readonly { readonly name: string; readonly schema: Schema }[];
  readonly requestBody?: { readonly content: object };
  readonly responses: Readonly<Record<string, { readonly content?: object }>>;
}

interface ApiDocument {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components: { readonly schemas: Readonly<Record<string, Schema>> };
}

type Names = Map<string, Set<string>>;

/**
 * Collects names under three kinds of keys:
 * - An operation (`GET /v1/labs/zab/expected`) has its parameters, their values and its media
 *   types.
 * - An object (`Report.expected`) has its fields. Optional ones end with `?`.
 * - A field (`Report.verdict`) has its values.
 */
export function apiNames({ paths, components }: ApiDocument): Names {
  const names: Names = new Map();
  for (const [path, operations] of Object.entries(paths)) {
    for (const [method, operation] of Object.entries(operations)) {
      names.set(`${method.toUpperCase()} ${path}`, new Set(wordsOf(operation)));
    }
  }
  for (const [id, schema] of Object.entries(components.schemas)) addMembers(names, id, schema);
  return names;
}

function wordsOf({ parameters = [], requestBody, responses }: Operation): string[] {
  return [
    ...parameters.flatMap(({ name, schema }) => [
      name,
      ...valuesOf(schema).map((value) => `${name}=${value}`),
    ]),
    ...Object.keys(requestBody?.content ?? {}).map((type) => `takes:${type}`),
    ...Object.entries(responses).flatMap(([status, { content = {} }]) =>
      Object.keys(content).map((type) => `${status}:${type}`),
    ),
  ];
}

function valuesOf(schema: Schema): string[] {
  const values = schema.enum ?? (schema.const === undefined ? [] : [schema.const]);
  return values.map((value) => String(value).replaceAll(" ", "_"));
}

function addMembers(names: Names, path: string, schema: Schema): void {
  const { properties = {}, required = [], items, anyOf = [], oneOf = [] } = schema;
  const known = names.get(path) ?? new Set();
  names.set(path, known);
  for (const value of valuesOf(schema)) known.add(value);
  for (const [name, member] of Object.entries(properties)) {
    // Add every field as optional too: a required field satisfies programs that expect either.
    known.add(`${name}?`);
    // Count a field with a default as required: only requests may omit it, and they can still send
    // it.
    if (required.includes(name) || "default" in member) known.add(name);
    addMembers(names, `${path}.${name}`, member);
  }
  if (items !== undefined) addMembers(names, `${path}[]`, items);
  for (const variant of [...anyOf, ...oneOf]) addMembers(names, path, variant);
}
