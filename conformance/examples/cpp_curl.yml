# Posts your C++ program's dumps to an oracle, using bash and curl.
# Copy this file to .github/workflows/conformance.yml in your repository, and post_dumps.sh to ci/.
# Set ORACLE below to your oracle's URL. Hard-code it: it isn't secret, and pull requests from forks
# may not get repository variables.
# The `auto` suite follows Assay's specification. If you followed the course, use the `published`
# suite and see docs/course.md.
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
        with:
          persist-credentials: false
      # The runner has a C++ compiler and CMake.
      - run: cmake -S . -B build -DCMAKE_BUILD_TYPE=Release
      - run: cmake --build build --parallel
      - run: bash ci/post_dumps.sh
        env:
          ORACLE: https://assay.example # such as https://assay.SUBDOMAIN.workers.dev
          LAB: zab
          SUITE: auto
          PROGRAM: ./build/zabctl
