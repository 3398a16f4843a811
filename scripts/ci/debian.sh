#!/usr/bin/env bash
# `bash scripts/ci/debian.sh cross_test|verify` runs one of the README's commands in a clone of
# HEAD, on a Debian 12 that has only the README's prerequisites. Needs Docker.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."

case $* in
  cross_test | verify) ;;
  *) echo "usage: bash scripts/ci/debian.sh cross_test|verify" >&2 && exit 2 ;;
esac

# git needs safe.directory, because the mounted checkout doesn't belong to the container's root.
exec docker run --rm --init --volume "$PWD:/checkout:ro" debian:12 bash -ec "
  apt-get update -qq
  apt-get install -y -qq --no-install-recommends ca-certificates curl git npm
  git config --global safe.directory '*'
  git clone --quiet /checkout /assay
  cd /assay
  bash scripts/$1.sh"
