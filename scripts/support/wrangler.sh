#!/usr/bin/env bash
# wrangler.sh ARGUMENT...: runs wrangler on this clone's configuration, unless the arguments name one.
# Left to itself, wrangler prefers a JSON configuration in any parent folder to our TOML file.
. scripts/support/setup.sh >&2 || exit 2

for argument; do
  # wrangler rejects a second --config.
  case $argument in --config | --config=* | -c | -c=*) exec wrangler "$@" ;; esac
done
for config in wrangler.json wrangler.jsonc wrangler.toml; do
  if [ -f "$config" ]; then break; fi
done
exec wrangler --config "$config" "$@"
