version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: monthly
    groups:
      # These must share one version of workerd.
      workerd:
        patterns: [wrangler, miniflare, "@cloudflare/vitest-plugin"]
    ignore:
      # Pinned by hand, because a version may lack a platform's build: see CONTRIBUTING.md.
      - dependency-name: node
      # The types follow the pinned Node.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
