#!/usr/bin/env bash
# Finds or installs Chromium for the tests of the web UI. Exits with 2 if it is unavailable.
set -euo pipefail

if ! command -v chromium-headless-shell chromium chromium-browser google-chrome chrome >/dev/null 2>&1; then
  if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null 2>&1; then
    echo "installing chromium-headless-shell (apt-get) ..."
    apt-get update -qq
    apt-get install -y -qq chromium-headless-shell >/dev/null || apt-get install -y -qq chromium >/dev/null
  else
    echo "Chromium is missing: apt-get install chromium-headless-shell, or put any Chrome on the PATH, then run this again" >&2
    exit 2
  fi
fi

# Tests measure the layout with Arial's widths. Debian's Chromium only recommends that font, so it may be missing.
if command -v apt-get >/dev/null 2>&1 && ! dpkg -s fonts-liberation >/dev/null 2>&1; then
  if [ "$(id -u)" = 0 ]; then
    apt-get update -qq && apt-get install -y -qq fonts-liberation >/dev/null
  else
    echo "fonts-liberation is missing: tests of the layout may fail" >&2
  fi
fi
