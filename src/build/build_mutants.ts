import { existsSync, readFileSync, rmSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { transformSync } from "rolldown/utils";
import { findLayoutBugs } from "../labs/mutations/layout_mutations.ts";
import { deltaEncode } from "../labs/mutations/mutation_columns.ts";
import { type MutationTable, parseMutationTable } from "../labs/parts/mutation_table.ts";
import type { Places } from "../labs/parts/places.ts";
import type { SimulationSources } from "../labs/parts/simulation_sources.ts";
import { REGISTRY } from "../labs/registry.ts";
import { listModuleImports, parse, type Source } from "./ast.ts";
import { BuildStamp, filesIn } from "./build_stamp.ts";
import {
  type InstrumentationState,
  type InstrumentedMutation,
  Instrumenter,
  rulesOf,
  signaturesOf,
} from "./instrument.ts";
import { KERNEL_MODULES } from "./kernel_modules.ts";
import { rulesModule } from "./rule_table.ts";
import { Specification } from "./specification.ts";
import { classesModule, columnModules, idRow, textRow } from "./write_columns.ts";
import { writeWhole } from "./write_whole.ts";

const ROOT = join(import.meta.dirname, "../..");
const SRC = join(ROOT, "src");
const SPECIFICATION = "docs/specification";

/** The folder of the instrumented simulations. They are generated and not committed. */
export const GENERATED_FOLDER = join(SRC, "labs/mutations/generated");

/** Modules copied without mutations, only so that they import the instrumented ones. */
const ENTRIES = ["parameters.ts", "run.ts"];

export interface InstrumentedSources {
  readonly mutations: readonly InstrumentedMutation[];
  /** The modules' texts, by their paths in the lab's generated folder. */
  readonly modules: ReadonlyMap<string, string>;
}

/** Generates all labs' instrumented simulations and the rule table, unless they are up to date. */
export async function buildMutants(): Promise<void> {
  const index = join(GENERATED_FOLDER, "index.js");
  const tables = filesIn("data").filter((path) => /\/(changes|suites)\.json$/.test(path));
  const folders = ["src/base", "src/build", "src/dumps/layout", SPECIFICATION];
  const written = filesIn("src/labs").filter((path) => !path.includes("/generated/"));
  const stamp = new BuildStamp(index, ["package-lock.json", ...written, ...folders, ...tables]);
  if (stamp.isCurrent) return;
  const labs = simulatedLabs();
  const modules = new Map<string, string>();
  const sites = new Map<string, readonly InstrumentedMutation[]>();
  for (const lab of labs) {
    const { mutations, modules: labModules } = await instrumentLab(lab);
    sites.set(lab, mutations);
    for (const [path, text] of labModules) modules.set(`${lab}/${path}`, text);
    modules.set(`${lab}/classes.js`, classesModule(mutations, readMutationTable(lab)));
  }
  const columns = [
    ...columnModules("ids", sites, idRow),
    ...columnModules("texts", sites, textRow),
  ];
  const entries = await Promise.all(labs.map(indexEntry));
  for (const [path, text] of columns) modules.set(path, text);
  modules.set("rules.js", await rulesModule(labs));
  modules.set("index.js", `export const GENERATED = {\n${entries.join("\n")}\n};\n`);
  for (const [path, text] of modules) writeWhole(join(GENERATED_FOLDER, path), text);
  for (const path of filesIn("src/labs/mutations/generated")) {
    const file = join(ROOT, path);
    if (path.endsWith(".js") && !modules.has(relative(GENERATED_FOLDER, file))) rmSync(file);
  }
  stamp.write();
}

/** Generates a lab's entry in the index module: a GeneratedLab. */
async function indexEntry(id: string): Promise<string> {
  const lab = await REGISTRY.find((entry) => entry.id === id)?.load();
  return `${id}: {
simulation: () => import("./${id}/index.js"),
texts: () => import("./${id}/texts.js"),
classes: () => import("./${id}/classes.js"),
layoutBugs: ${JSON.stringify(lab === undefined ? null : findLayoutBugs(lab))},
},`;
}

/** Reads the table from `node scripts/mutants/main.ts classify`; null if it doesn't exist. */
export function readMutationTable(lab: string): MutationTable | null {
  const file = join(ROOT, "data", lab, "changes.json");
  return existsSync(file) ? parseMutationTable(JSON.parse(readFileSync(file, "utf8"))) : null;
}

export async function instrumentLab(lab: string): Promise<InstrumentedSources> {
  const simulation = await declarationOf(lab);
  const sources = modulesOf(simulation, lab);
  const state: InstrumentationState = {
    specification: new Specification(
      [`${lab}.md`, "kernel.md"].map((name) => ({
        name,
        text: readFileSync(join(ROOT, SPECIFICATION, name), "utf8"),
      })),
    ),
    except: new Set(simulation.except),
    beside: new Set(simulation.beside),
    own: simulation.own,
    places: await placesOf(lab),
    rulesIn: simulation.rules,
    rules: new Set([...sources.values()].flatMap((source) => rulesOf(source, simulation.rules))),
    signatures: grouped([...sources.values()].flatMap(signaturesOf)),
    mutations: [],
    regions: 0,
    bodies: 0,
    ids: new Set(),
  };
  const copied = new Set(sources.keys());
  for (const entry of ENTRIES) copied.add(`labs/${lab}/${entry}`);

  const modules = new Map<string, string>();
  for (const path of copied) {
    const source = sources.get(path);
    const file = { path, only: simulation.only[path] };
    const body =
      source === undefined ? readSource(path) : new Instrumenter(file, source, state).run();
    const text = redirectImports(`import { $ } from "SWITCH";\n${body}`, lab, path, copied);
    const { code } = transformSync(path, text, { lang: "ts", target: "esnext" });
    modules.set(outputOf(path), code);
  }
  modules.set("switch.js", switchModule(state));
  modules.set("index.js", indexModule(lab, state.mutations));
  return { mutations: state.mutations, modules };
}

function readSource(path: string): string {
  return readFileSync(join(SRC, path), "utf8");
}

function simulatedLabs(): string[] {
  return filesIn("src/labs").flatMap(
    (path) => /^src\/labs\/(\w+)\/simulation\.ts$/.exec(path)?.[1] ?? [],
  );
}

/** Parses a simulation's modules, by path. Each module comes after those that it imports. */
export function modulesOf({ cluster, apart }: SimulationSources, lab: string): Map<string, Source> {
  const modules = new Map<string, Source>();
  const visited = new Set(apart);
  const visit = (path: string): void => {
    if (visited.has(path)) return;
    visited.add(path);
    const source = parse(path, readSource(path));
    // Sort the imports, because module order numbers the mutations and so breaks ties in reports.
    const imported = listModuleImports(source)
      .map((to) => join(dirname(path), to))
      .sort((a, b) => (basename(a) < basename(b) ? -1 : 1));
    const importsFrom = (folder: string) => imported.filter((other) => dirname(other) === folder);
    const kernel = imported.filter((other) => KERNEL_MODULES.includes(other));
    for (const other of [...kernel, ...importsFrom("labs/cluster"), ...importsFrom(`labs/${lab}`)])
      visit(other);
    modules.set(path, source);
  };
  visit(cluster);
  return modules;
}

/** Reads which sources a lab declares as its simulation. */
export async function declarationOf(lab: string): Promise<SimulationSources> {
  const { simulation } = await import(`../labs/${lab}/simulation.ts`);
  return simulation;
}

async function placesOf(lab: string): Promise<Places> {
  return (await import(`../labs/${lab}/places.ts`)).places;
}

function grouped<T>(pairs: readonly [string, T][]): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const [key, value] of pairs) groups.set(key, [...(groups.get(key) ?? []), value]);
  return groups;
}

function outputOf(path: string): string {
  return path.replace(/\.ts$/, ".js");
}

/** Points a module's imports at the instrumented copies, or at the originals if not copied. */
function redirectImports(
  code: string,
  lab: string,
  path: string,
  copied: ReadonlySet<string>,
): string {
  const here = dirname(join(GENERATED_FOLDER, lab, path));
  return code.replace(/(from|import) "(SWITCH|\.[^"]+)"/g, (_, word: string, to: string) => {
    const wanted = join(dirname(path), to);
    const target =
      to === "SWITCH"
        ? join(GENERATED_FOLDER, lab, "switch.js")
        : copied.has(wanted)
          ? join(GENERATED_FOLDER, lab, outputOf(wanted))
          : join(SRC, wanted);
    const specifier = relative(here, target);
    return `${word} "${specifier.startsWith(".") ? specifier : `./${specifier}`}"`;
  });
}

/** Generates code for an array indexed by mutation number, delta-encoded since it mostly rises. */
function deltaEncoded(numbers: readonly number[]): string {
  return `sumsOf(${JSON.stringify(deltaEncode([0, ...numbers]))})`;
}

function numbersOf(
  mutations: readonly InstrumentedMutation[],
  flag: keyof InstrumentedMutation,
): string {
  const numbers = mutations.filter((mutation) => mutation[flag]).map(({ number }) => number);
  return `sumsOf(${JSON.stringify(deltaEncode(numbers))})`;
}

function switchModule({ mutations, regions, bodies }: InstrumentationState): string {
  return `import { sumsOf } from "../../mutation_columns.ts";
import { Switch } from "../../switch.ts";
export const $ = new Switch({
slots: ${deltaEncoded(mutations.map(({ slot }) => slot))},
bodies: ${deltaEncoded(mutations.map(({ body }) => body))},
in_constants: ${numbersOf(mutations, "inConstant")},
region_count: ${regions + 1},
body_count: ${bodies + 1},
});\n`;
}

function indexModule(lab: string, mutations: readonly InstrumentedMutation[]): string {
  return `import { sumsOf } from "../../mutation_columns.ts";
export { $ } from "./switch.js";
export { ids } from "./ids.js";
export { resolve } from "./labs/${lab}/parameters.js";
export { start } from "./labs/${lab}/run.js";
export const regions = ${deltaEncoded(mutations.map(({ region }) => region))};
export const ranks = ${JSON.stringify([0, ...mutations.map(({ rank }) => rank)])};
export const own = { halves: ${numbersOf(mutations, "ofHalves")}, memory: ${numbersOf(mutations, "ofMemory")} };\n`;
}
