/**
 * The settings that docs/reference/deployment.md gives for the free plan without the Durable
 * Object.
 */
export const SMALL_BUDGET = { bindings: { DIAGNOSIS_WORK: 8_000 } } as const;
