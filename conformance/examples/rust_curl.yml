# Posts the dumps of your program written in Rust to an oracle, with bash and curl.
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
      # The runner has rustup. If your repository has a rust-toolchain.toml, it chooses the version.
      - run: cargo build --release
      - run: bash ci/post_dumps.sh
        env:
          ORACLE: ${{ vars.ASSAY_ORACLE }}
          LAB: zab
          SUITE: thorough
          PROGRAM: ./target/release/zabctl
