# Publishes the package, with provenance, when a version is tagged and all checks pass. npm's
# trusted publishing needs no token.
#
# The bare name `assay` on npm is not ours, so never tell anybody to install it. The package is
# published as @OWNER/assay, where OWNER is this repository's owner in lower case. That must also be
# your user or organization on npm.
#
# npm trusts a workflow only for an existing package, so publish a prerelease yourself before you
# push the first tag. You need npm 11.15 or later, and two-factor authentication:
#
#   npm login
#   npm version --no-git-tag-version X.Y.Z-0
#   npm pkg set name=@OWNER/assay
#   npm publish --tag next --provenance=false # only a CI job can prove where a package comes from
#   npm trust github @OWNER/assay --file release.yml --repository OWNER/assay --allow-publish
#   git restore package.json package-lock.json
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  # Check the tag and the repository first, because the gate takes about an hour.
  tag:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - run: |
          version=$(node -p 'require("./package.json").version')
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "the tag is $GITHUB_REF_NAME, but package.json has version $version" >&2
            exit 1
          fi
      - if: github.event.repository.private
        run: |
          echo "npm gives no provenance to a private repository; make it public to publish" >&2
          exit 1

  gate:
    needs: tag
    uses: ./.github/workflows/gate.yml

  # The gate only samples the cause index, and its machine is too busy to time the Worker's startup.
  worker:
    needs: tag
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
      - run: npm run bench -- startup
      - run: bash scripts/support/run.sh node scripts/causes/main.ts --check

  publish:
    needs: [gate, worker]
    permissions:
      contents: read
      id-token: write
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@d23441a48e516b6c34aea4fa41551a30e30af803 # v6.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with:
          node-version: 24
          # Skip the cache, which another workflow could have poisoned.
          package-manager-cache: false
          registry-url: https://registry.npmjs.org
      - run: npm ci --workspaces=false
      # Provenance requires this repository's URL.
      - run: |
          npm pkg set "name=@${GITHUB_REPOSITORY_OWNER,,}/assay"
          npm pkg set repository.type=git "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
          npm publish
