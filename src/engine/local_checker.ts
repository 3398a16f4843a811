import type { RunContext } from "../base/run_context.ts";
import { annotate } from "../dumps/layout/annotate.ts";
import type { AnyLab } from "../labs/any_lab.ts";
import { afterStep } from "../labs/define.ts";
import { computeDigests } from "../labs/digests/digests.ts";
import type { Expected } from "../labs/expected.ts";
import type { Lab, Scenario } from "../labs/lab.ts";
import type { SuiteScenario } from "../labs/parts/suite.ts";
import { REGISTRY } from "../labs/registry.ts";
import { computeVersions, type Versions } from "../labs/version.ts";
import { buildReproduceCommands, buildUndetectedBugs } from "../report/build.ts";
import { buildHashFields, subjectOfScenario } from "../report/common_fields.ts";
import type { Report } from "../report/schema.ts";
import { expected } from "./expected.ts";
import type { VerifyOptions } from "./verify_options.ts";

interface NamedOracle {
  readonly origin: string;
  readonly versions: Versions;
}

/** The oracle's engine in this process, without a server or a network. */
export class LocalChecker {
  private readonly cache = new WeakMap<Scenario, Promise<Expected>>();
  private readonly assay: string | undefined;
  private readonly runContext: RunContext | undefined;
  private readonly oracle: NamedOracle | undefined;

  /**
   * Commands in reports start with `assay`. If `oracle` is set, reports use its URL and versions
   * instead.
   */
  constructor(assay?: string, runContext?: RunContext, oracle?: NamedOracle) {
    this.oracle = oracle;
    this.assay = assay;
    this.runContext = runContext;
  }

  async verify(
    scenario: Scenario,
    actual: Uint8Array | string,
    options: VerifyOptions,
  ): Promise<Report> {
    const { assay, runContext, oracle } = this;
    const origin = oracle?.origin ?? null;
    const context = { ...options, registry: REGISTRY, runContext, assay, origin };
    const { verify } = await import("./verify.ts");
    const report = await verify(await this.expected(scenario), actual, context);
    return oracle ? { ...report, versions: oracle.versions } : report;
  }

  expected(scenario: Scenario): Promise<Expected> {
    const known = this.cache.get(scenario) ?? expected(scenario);
    this.cache.set(scenario, known);
    return known;
  }

  /** Builds the passing report for a hash that matches the suite's, without simulating. */
  async onKnownHash(scenario: Scenario, listed: SuiteScenario): Promise<Report> {
    const { assay = "assay", oracle } = this;
    const submission = { kind: "hash", sha256: listed.sha256 } as const;
    const versions = oracle?.versions ?? (await computeVersions(scenario.lab));
    return {
      ...buildHashFields(subjectOfScenario(scenario, versions), listed, listed.sha256),
      unseen: buildUndetectedBugs(scenario),
      reproduce: buildReproduceCommands(scenario, submission, null, oracle?.origin ?? null, assay),
    };
  }
}

/** Adapts a simulated lab for commands that work with any kind of lab. */
export function simulatedLab({ field_map }: Lab): AnyLab<Scenario> {
  return {
    async dumpOf(scenario, after = null) {
      const asked = after === null ? scenario : afterStep(scenario, String(after));
      const { dump, sha256, provenance } = await expected(asked);
      return { dump, sha256, provenance, after };
    },
    async digestsOf(scenario) {
      const words: string[] = [];
      const whole = { from: 0, until: scenario.steps, stride: 1 };
      const digests = computeDigests(scenario, whole, { byteLimit: Number.POSITIVE_INFINITY });
      for await (const { sha256 } of digests) words.push(sha256);
      return { first: 0, words };
    },
    annotate: (dump) => annotate(field_map, dump),
    ignored: [],
  };
}
