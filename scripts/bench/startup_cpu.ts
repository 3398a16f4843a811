import { fullOrShort } from "./bench_size.ts";
import { CAN_MEASURE_CPU, measureStartupCpu } from "./workerd_cpu.ts";

const STARTUP_BUDGET_MS = 500;
/**
 * The budget is for a machine that starts an empty Worker in this time. Slower machines get
 * proportionally more.
 */
const REFERENCE_BASELINE_MS = 165;
/** The platform rejects a Worker that needs more, so the budget never exceeds this. */
const PLATFORM_STARTUP_MS = 1000;

/**
 * Measures the Worker's startup CPU time. Except in a short run, fails the bench if the time is
 * over budget or can't be measured.
 */
export async function benchStartup(): Promise<void> {
  if (!(await isStartupInBudget()) && fullOrShort(true, false)) process.exitCode = 1;
}

async function isStartupInBudget(): Promise<boolean> {
  if (!CAN_MEASURE_CPU) {
    console.log("CPU of the start: not measured, there is no /proc here");
    return false;
  }
  const { baseline, oracle } = await measureStartupCpu();
  const slowdown = Math.max(1, baseline / REFERENCE_BASELINE_MS);
  const max = Math.min(Math.round(STARTUP_BUDGET_MS * slowdown), PLATFORM_STARTUP_MS);
  console.log(
    `CPU of the start: an empty Worker takes ${baseline.toFixed(0)} ms, and the oracle adds ${oracle.toFixed(0)} ms; its budget is ${max}`,
  );
  return oracle <= max;
}
