# Runs the three stages of .ci/run in parallel.
name: CI

on:
  # Other branches are checked by their pull requests.
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

env:
  STRICT_WARNINGS: "ON"

jobs:
  verify:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with:
          node-version: 24
          cache: npm
      - run: bash scripts/verify.sh

  cross_test:
    runs-on: ubuntu-latest
    timeout-minutes: 20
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
      - run: bash scripts/cross_test.sh

  integration:
    runs-on: ubuntu-latest
    timeout-minutes: 60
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
      - run: rustup toolchain install stable --profile minimal && rustup default stable
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq gdb shellcheck
      - run: bash scripts/integration.sh
