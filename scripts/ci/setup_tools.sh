#!/usr/bin/env bash
# Installs Chromium, gdb and shellcheck if they are missing, or says that it can't. Run it from the repository's root.
set -euo pipefail
. scripts/support/apt.sh
bash scripts/support/setup_browser.sh
for tool in gdb shellcheck; do has $tool || apt_install $tool; done
