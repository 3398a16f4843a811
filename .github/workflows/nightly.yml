# Runs all of CI and the checks that take hours, every night and before a release.
name: Nightly

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  all:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with:
          node-version: 24
          cache: npm
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with:
          go-version: stable
          cache: false
      # The runner already has rustup, a C++ compiler, CMake and Chrome.
      - run: rustup toolchain install stable --profile minimal --component clippy,rustfmt && rustup default stable
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq gdb shellcheck libcurl4-openssl-dev nlohmann-json3-dev
      - run: bash .ci/run --all

  # Runs the README's two commands, each on a machine with only the listed prerequisites.
  debian:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        script: [cross_test, verify]
    steps:
      - run: apt-get update -qq && apt-get install -y -qq --no-install-recommends ca-certificates curl git npm
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      # The workspace belongs to the runner's user, not to the container's root.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: bash "scripts/$SCRIPT.sh"
        env:
          SCRIPT: ${{ matrix.script }}

  nightly:
    runs-on: ubuntu-latest
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with:
          node-version: 24
          cache: npm
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with:
          go-version: stable
          cache: false
      # The runner already has rustup, a C++ compiler and CMake.
      - run: rustup toolchain install stable --profile minimal && rustup default stable
      - run: npm run nightly
