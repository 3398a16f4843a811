#!/usr/bin/env bash
# run.sh COMMAND...: installs any missing packages, then runs the command.
. scripts/support/setup.sh >&2 || exit 2
exec "$@"
