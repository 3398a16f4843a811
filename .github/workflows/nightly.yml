# Runs the release gate every night, and beside it the long and clock-seeded checks. A release
# doesn't wait for this workflow.
name: Nightly

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

env:
  STRICT_WARNINGS: "ON"

jobs:
  gate:
    uses: ./.github/workflows/gate.yml

  nightly:
    name: ${{ matrix.check }}
    runs-on: ubuntu-latest
    timeout-minutes: ${{ matrix.minutes }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { check: startup, minutes: 20 }
          - { check: causes, minutes: 60 }
          - { check: judge, minutes: 300 }
          - { check: laws, minutes: 60 }
          - { check: exhaustive, minutes: 180 }
          - { check: sanitizers, minutes: 120 }
          - { check: mistakes, minutes: 120 }
          - { check: planted, minutes: 300 }
          - { check: clang, minutes: 30 }
          - { check: client, minutes: 20 }
          - { check: firefox, minutes: 20 }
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
      - run: npm run nightly -- "$CHECK"
        env:
          CHECK: ${{ matrix.check }}

  macos:
    runs-on: macos-latest
    timeout-minutes: 30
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

  container:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    env:
      ORACLE: http://127.0.0.1:8787
      LAB: zab
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with:
          node-version: 24
          cache: npm
      - run: npm run tarball
      - run: docker build --tag assay --file conformance/examples/Dockerfile .
      - run: docker run --detach --name assay --read-only --tmpfs /tmp --publish 127.0.0.1:8787:8787 assay
      - run: curl -fsS --retry 30 --retry-delay 2 --retry-all-errors "$ORACLE/healthz"
      - run: curl -fsSO "$ORACLE/post_dumps.sh"
      - name: A correct program passes
        run: PROGRAM='bin/assay mutant zab none' bash post_dumps.sh
      - name: A wrong program fails
        run: |
          if PROGRAM='bin/assay mutant zab counter-from-zero' bash post_dumps.sh >wrong.log; then exit 1; fi
          grep counter-from-zero wrong.log
          grep -E '^[0-9]+ passed, [1-9][0-9]* failed, 0 in trouble$' wrong.log
      - if: always()
        run: docker logs assay

  pack:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with:
          node-version: 24
          cache: npm
      - run: npm run tarball
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: package
          path: assay.tgz
          retention-days: 1

  windows:
    needs: pack
    runs-on: windows-latest
    timeout-minutes: 30
    defaults:
      run:
        # Unlike PowerShell, bash ends a step at the first command that fails.
        shell: bash
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with:
          node-version: 24
          package-manager-cache: false
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with:
          go-version: stable
          cache: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: package
      - run: npm install --global ./assay.tgz
      - run: go build -C conformance/ports/go -o build/ ./cmd/...
      # The runner already has MinGW, CMake and Ninja. Link statically, because Git's bash puts
      # another version of MinGW's libraries on the PATH.
      - name: Build the C++ port with MinGW
        working-directory: conformance/ports/cpp
        run: |
          cmake -S . -B build -G Ninja -DSTRICT_WARNINGS=ON -DCMAKE_CXX_COMPILER=g++ -DCMAKE_EXE_LINKER_FLAGS=-static
          cmake --build build --target programs
      - name: Examine both ports
        run: |
          for port in go cpp; do
            for lab in zab raft paxos kv; do
              assay exam --lab "$lab" --suite basic --require dump,digests --program "conformance/ports/$port/build/${lab}ctl.exe"
            done
          done
