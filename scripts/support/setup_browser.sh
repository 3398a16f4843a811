#!/usr/bin/env bash
# Finds or installs Chromium for the tests of the web UI. Exits with 2 if it is unavailable.
set -euo pipefail
. "$(dirname "$0")/apt.sh"

if ! command -v chromium-headless-shell chromium chromium-browser google-chrome chrome >/dev/null 2>&1; then
  echo "Chromium is missing; any Chrome on the PATH will do" >&2
  apt_install chromium-headless-shell 2>/dev/null || apt_install chromium
fi

# Layout tests need this font for its Arial metrics, and Debian's Chromium only recommends it.
if has apt-get && ! dpkg -s fonts-liberation >/dev/null 2>&1; then
  apt_install fonts-liberation || echo "layout tests may fail without fonts-liberation" >&2
fi
