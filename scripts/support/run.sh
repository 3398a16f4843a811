#!/usr/bin/env bash
# run.sh COMMAND...: runs a command of an npm script with all packages, which it installs if they are missing.
. scripts/support/setup.sh >&2 || exit 2
exec "$@"
