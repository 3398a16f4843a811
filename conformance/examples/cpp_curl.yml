# Posts the dumps of your program written in C++ to an oracle, with bash and curl.
# Copy this file to .github/workflows/conformance.yml in your repository, and post_dumps.sh to ci/.
# Set the repository variable ASSAY_ORACLE to the oracle's URL, such as https://assay.SUBDOMAIN.workers.dev.
name: Conformance

on: [push, pull_request]

permissions:
  contents: read

jobs:
  zab:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v6
      # The runner has a C++ compiler and CMake.
      - run: cmake -S . -B build -DCMAKE_BUILD_TYPE=Release
      - run: cmake --build build --parallel
      - run: bash ci/post_dumps.sh
        env:
          ORACLE: ${{ vars.ASSAY_ORACLE }}
          LAB: zab
          SUITE: thorough
          PROGRAM: ./build/zabctl
