#!/usr/bin/env bash
# Checks format, lint and types, then runs the quick tests of the engine, the Worker and each
# command's main path. Needs only bash and npm. Ends with `=== OK ===`.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/.."
. scripts/support/setup.sh
. scripts/ci/steps.sh

# Build what the tests need in the background. If that fails, the tests rebuild and report why.
node scripts/build.ts >/dev/null 2>&1 &
build=$!
step "format and lint" biome check --error-on-warnings .
# Use one checker, because several would each check the shared types again.
step "types" tsc -b src/cli src/web --checkers 1
wait "$build" || true
tests quick core worker commands
echo "not run here: the web UI, the rest of the command line, the longer diagnoses and some tests of limits and bad input (bash scripts/integration.sh), and the slowest tests (npm run deep)"
finish verify
echo "=== OK ==="
