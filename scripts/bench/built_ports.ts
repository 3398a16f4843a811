import { build, missingTool, type Port } from "../exam/ports.ts";

const outcomes = new Map<Port, Promise<boolean>>();

/**
 * Builds a port with optimisation, once per process. If its compiler is missing, says so and
 * resolves to false. Rejects if the build fails.
 */
export function buildForBench(port: Port): Promise<boolean> {
  const outcome = outcomes.get(port) ?? buildIfPossible(port);
  outcomes.set(port, outcome);
  return outcome;
}

async function buildIfPossible(port: Port): Promise<boolean> {
  const missing = missingTool(port);
  if (missing !== null) {
    console.log(`${port.name}: left out, because ${missing}`);
    return false;
  }
  const error = await build(port);
  if (error !== null) throw new Error(`the ${port.name} port failed to build: ${error}`);
  return true;
}
