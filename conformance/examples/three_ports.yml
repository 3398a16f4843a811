# For ports based on the course: checks that each matches the published hashes, and that all three
# agree in far more scenarios.
# Copy this file to .github/workflows/conformance.yml in your repository, and adjust the three
# folders.
# Replace OWNER with the owner of your copy of the Assay repository, and COMMIT with a full commit
# hash (git rev-parse HEAD). There is no tagged release yet, so the commit pins both the action and
# the oracle.
name: Conformance

on: [push, pull_request]

permissions:
  contents: read

jobs:
  zab:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    env:
      PORTS: |
        ./rust/target/release/zabctl
        ./go/build/zabctl
        ./cpp/build/release/zabctl
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # The runner has rustup, a C++ compiler and CMake.
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false # The cache looks for go.mod in the repository's root, and warns without it.
      - run: cargo build --release --manifest-path rust/Cargo.toml
      - run: go build -C go -o build/ ./cmd/zabctl
      - run: cmake -S cpp -B cpp/build/release -DCMAKE_BUILD_TYPE=Release
      - run: cmake --build cpp/build/release --parallel
      - name: Each port has the published hashes
        id: published
        uses: OWNER/assay@COMMIT
        with:
          lab: zab
          suite: published
          programs: ${{ env.PORTS }}
          names: rust,go,cpp
      - name: The ports agree with each other
        # Run even after a wrong hash, but not after a failed build, which skips the step above.
        if: ${{ !cancelled() && steps.published.outcome != 'skipped' }}
        uses: OWNER/assay@COMMIT
        with:
          lab: zab
          suite: auto
          cross: true
          programs: ${{ env.PORTS }}
          names: rust,go,cpp
