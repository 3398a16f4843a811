/**
 * Removes the variables that CI runners set, so that tests behave the same there as elsewhere. A
 * test that needs one sets it itself. Call this before any test process starts.
 */
export function clearRunnerVariables(): void {
  for (const name of Object.keys(process.env)) {
    if (/^(GITHUB|RUNNER|ACTIONS|GITLAB|CI)_/.test(name)) delete process.env[name];
  }
}
