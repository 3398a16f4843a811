# Examines your program written in C++. Copy this file to .github/workflows/conformance.yml in your repository.
# Replace two words: OWNER is the owner of the Assay repository that you use, and COMMIT the full hash of a commit there
# (git rev-parse HEAD). The commit pins the action and the oracle, since there is no release yet.
# The suite auto expects Assay's specification. For a program written from the course, use three_ports.yml, or the suite published.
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
      - uses: OWNER/assay@COMMIT
        id: exam
        with:
          lab: zab
          suite: auto
          program: ./build/zabctl
          # known-failing: known-failing.txt
          # package: ./ci/assay.tgz # made by `npm run tarball`; installs faster than a checkout
      - uses: actions/upload-artifact@v7
        if: always() && steps.exam.outputs.json != ''
        with:
          name: assay
          path: |
            ${{ steps.exam.outputs.junit }}
            ${{ steps.exam.outputs.sarif }}
            ${{ steps.exam.outputs.json }}
