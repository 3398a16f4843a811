#!/usr/bin/env bash
# `npm run check`: checks format, lint and types within seconds.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."
. scripts/support/setup.sh
. scripts/ci/steps.sh

step "format and lint" biome check --error-on-warnings .
step "types" tsc -b src/cli src/web
finish check
