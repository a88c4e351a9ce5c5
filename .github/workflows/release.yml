# While there are unreleased changesets, this workflow keeps a pull request open that raises the versions.
# Once that pull request is merged, the workflow runs `verify`, and publishes the packages. The repository needs:
# - the setting "Allow GitHub Actions to create and approve pull requests";
# - the field `repository` in the manifest of each public package, because npm refuses provenance without it. To write it, run
#   `npm run address -- https://github.com/OWNER/NAME` once;
# - the secret NPM_TOKEN for the first release of a package. Later, a trusted publisher on npm can replace the secret.
name: release

on:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: release

jobs:
  version:
    if: ${{ !github.event.repository.fork }}
    runs-on: ubuntu-latest
    permissions:
      contents: write
      pull-requests: write
    outputs:
      unpublished: ${{ steps.unpublished.outputs.count || '0' }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm run build
      - id: changesets
        uses: changesets/action@v2
        with:
          version-script: npm run changeset -- version
          commit-message: "chore: release"
          pr-title: "chore: release"
          github-token: ${{ secrets.GITHUB_TOKEN }}
      - id: unpublished
        if: ${{ steps.changesets.outputs['has-changesets'] == 'false' }}
        run: |
          count=$(node scripts/pack/count-unpublished.mjs)
          echo "count=$count" >> "$GITHUB_OUTPUT"

  verify:
    needs: version
    if: ${{ needs.version.outputs.unpublished != '0' }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: actions/cache/restore@v4
        with:
          path: .tools/verify/passed
          key: verify-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: verify-
      - run: npm run verify
      - if: ${{ always() }}
        uses: actions/cache/save@v4
        with:
          path: .tools/verify/passed
          key: verify-${{ github.run_id }}-${{ github.run_attempt }}

  release:
    needs: verify
    runs-on: ubuntu-latest
    permissions:
      contents: write
      id-token: write
    steps:
      - uses: actions/checkout@v6
      - id: npm
        run: echo "url=$(npm config get registry)" >> "$GITHUB_OUTPUT"
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          # With this address, the action lets npm log in with NODE_AUTH_TOKEN.
          registry-url: ${{ steps.npm.outputs.url }}
      - run: npm run build
      - uses: changesets/action@v2
        with:
          publish-script: npm run changeset -- publish
          github-token: ${{ secrets.GITHUB_TOKEN }}
        env:
          NODE_AUTH_TOKEN: ${{ secrets.NPM_TOKEN }}
          NPM_CONFIG_PROVENANCE: true
