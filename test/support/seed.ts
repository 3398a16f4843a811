import * as fc from "fast-check";

/**
 * Property tests use the same samples in every run, and only a few unless a test sets `numRuns`.
 */
fc.configureGlobal({ seed: 1, numRuns: 25 });
