import { buildMutants } from "../../../src/build/build_mutants.ts";

/** Generates the instrumented simulations, which the tests import. */
export default buildMutants;
