# Tests your Rust program. Copy this file to .github/workflows/conformance.yml in your repository.
# Replace OWNER with the owner of your copy of the Assay repository, and COMMIT with a full commit
# hash (git rev-parse HEAD). There is no tagged release yet, so the commit pins both the action and
# the oracle.
# The `auto` suite follows Assay's specification. If you followed the course, use three_ports.yml or
# the `published` suite.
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
      # The runner has rustup, which follows your rust-toolchain.toml if you have one.
      - run: cargo build --release
      - uses: OWNER/assay@COMMIT
        id: exam
        with:
          lab: zab
          suite: auto
          program: ./target/release/zabctl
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
