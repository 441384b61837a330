# A tag v<version> publishes the package, and keeps the built page with the release. pages.yml serves it under /v<version>/.
name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  long:
    uses: ./.github/workflows/long.yml

  audit:
    uses: ./.github/workflows/audit.yml

  publish:
    needs: [test, long, audit]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 20, registry-url: 'https://registry.npmjs.org' }
      - name: The tag names the version in package.json
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - run: npm ci
      - name: Every text has its Korean
        run: node scripts/run.mjs scripts/lint/count-texts.ts --complete
      - run: npm pack && tar -czf page.tar.gz --exclude='*.br' --exclude='*.gz' -C dist .
      - run: npm publish ./kube-terrarium-*.tgz
        env:
          NODE_AUTH_TOKEN: ${{ secrets.NPM_TOKEN }}
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes page.tar.gz ./kube-terrarium-*.tgz
        env:
          GH_TOKEN: ${{ github.token }}
