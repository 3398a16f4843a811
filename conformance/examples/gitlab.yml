# Tests your program in GitLab CI. Copy this file to .gitlab-ci.yml in your repository.
# ASSAY is the path or URL of the package, which `npm run tarball` builds in a clone of Assay.
# Commit that file to install it offline. The path must begin with ./ because npm reads ci/assay.tgz
# as a GitHub repository.
# The `auto` suite follows Assay's specification. If you followed the course, use the `published`
# suite and see docs/course.md.
conformance:
  image: node:24
  timeout: 15 minutes
  variables:
    ASSAY: ./ci/assay.tgz
    PROGRAM: ./build/zabctl
  before_script:
    - apt-get update -qq && apt-get install -y -qq cmake g++ make
  script:
    - cmake -S . -B build -DCMAKE_BUILD_TYPE=Release && cmake --build build --parallel
    # --legacy-peer-deps skips looking up Miniflare, an optional dependency, which stalls offline.
    - >-
      npm install --no-audit --no-fund --ignore-scripts --engine-strict --allow-remote=all
      --legacy-peer-deps --prefix "$CI_BUILDS_DIR/assay" "$ASSAY"
    # Keep this limit plus the build time below the job's timeout, or GitLab uploads no artifacts.
    - >-
      timeout 10m "$CI_BUILDS_DIR/assay/node_modules/.bin/assay" exam --lab zab --suite auto --program "$PROGRAM"
      --format junit --output assay.xml --format json --output assay.json --format text --output -
  artifacts:
    when: always
    paths: [assay.json]
    reports:
      junit: assay.xml
