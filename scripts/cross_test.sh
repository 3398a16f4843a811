#!/usr/bin/env bash
# The main CI job: starts the oracle under Miniflare and runs the exam. Needs bash and npm. The
# ports need Rust, Go and C++, which it installs if it can. Ends with `=== ALL OK ===`.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/.."
. scripts/support/setup_compilers.sh
. scripts/support/setup.sh
exec node scripts/exam/cross_test.ts
