#!/usr/bin/env bash
# Installs Chromium, gdb and shellcheck if they are missing. Run it from the repository root.
set -euo pipefail
. scripts/support/apt.sh
bash scripts/support/setup_browser.sh
for tool in gdb shellcheck; do has $tool || apt_install $tool; done
