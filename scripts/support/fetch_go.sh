#!/usr/bin/env bash
# If the installed Go is too old for the Go port, fetches the official toolchain into Go's module
# cache and prints its GOROOT. Prints nothing if Go is new enough, or its settings forbid a
# download. Run it from the repository root.
set -euo pipefail

port=$PWD/conformance/ports/go
# The version to fetch if Go can't switch toolchains itself. Keep it at or above the port's go.mod.
TOOLCHAIN=go1.24.9

# Leave the module, whose go.mod an old Go can't read.
cd /
export GOWORK=off GO111MODULE=on
required_minor=$(sed -nE 's/^go 1\.([0-9]+).*/\1/p' "$port/go.mod")
minor=$(go version | sed -nE 's/.* go1\.([0-9]+).*/\1/p')
if ((minor >= required_minor)); then exit; fi

# Since 1.21, Go switches to the toolchain in go.mod itself, if its settings allow that.
if ((minor >= 21)); then
  installed_root=$(go env GOROOT)
  root=$(cd "$port" && go env GOROOT)
  if [ "$root" != "$installed_root" ]; then echo "$root"; fi
  exit
fi

# Read GOTOOLCHAIN directly, because an older `go env` doesn't know it.
setting=${GOTOOLCHAIN:-$(sed -n 's/^GOTOOLCHAIN=//p' "$(go env GOENV)" 2>/dev/null || true)}
if [[ ${setting:-auto} != *auto ]]; then
  echo "Go 1.$minor is too old, and GOTOOLCHAIN=$setting forbids downloading a newer one" >&2
  exit
fi
# Like Go itself, never run a toolchain that the checksum database hasn't verified.
if [ "$(go env GOSUMDB)" = off ]; then
  echo "Go 1.$minor is too old, and GOSUMDB=off prevents verifying a newer one; skipping the download" >&2
  exit
fi

module=golang.org/toolchain@v0.0.1-$TOOLCHAIN.$(go env GOHOSTOS)-$(go env GOHOSTARCH)
echo "Go 1.$minor is too old; using $TOOLCHAIN: go mod download $module" >&2
GONOSUMDB=none GOFLAGS=-mod=mod go mod download "$module" >&2
root=$(go env GOMODCACHE)/$module
# Module zip files don't preserve permissions.
chmod +x "$root"/pkg/tool/*/* "$root"/bin/*
echo "$root"
