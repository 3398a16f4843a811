#!/usr/bin/env bash
# Checks format, lint and types, and runs the quick tests of the engine and the Worker, and the main path of each command. Needs only
# bash and npm. Ends with `=== OK ===`.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/support/setup.sh
. scripts/ci/steps.sh

# Tests start these. If a build fails here, it fails again in the tests, which say why.
node scripts/build.ts >/dev/null 2>&1 &
build=$!
step "format and lint" biome check --error-on-warnings .
# Several checkers would each check the types that they share.
step "types" tsc -b src/cli src/web --checkers 1
wait "$build" || true
tests quick core worker commands
echo "not run here: the web UI and the rest of the command line (bash scripts/integration.sh), and slow tests (npm run deep)"
finish verify
echo "=== OK ==="
