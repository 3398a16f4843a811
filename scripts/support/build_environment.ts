/**
 * The environment for building a port. It keeps the developer's compilers and flags, but overrides
 * settings that would cross-compile or move the programs.
 */
export const BUILD_ENVIRONMENT: NodeJS.ProcessEnv = {
  ...process.env,
  CARGO_TARGET_DIR: "target",
  CARGO_BUILD_TARGET: undefined,
  // The scripts count passing tests by their output lines, which quiet mode hides.
  CARGO_TERM_QUIET: "false",
  GOOS: undefined,
  GOARCH: undefined,
  // Ignore any Go workspace above the checkout, since it wouldn't list the port's module.
  GOWORK: "off",
};
