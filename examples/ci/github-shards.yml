# .github/workflows/shards.yml
# Splits "hsmlab chaos explore" over four jobs.
name: search
on: push
jobs:
  search:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - run: echo "$PWD/node_modules/.bin" >> "$GITHUB_PATH"
      - run: hsmlab chaos explore --scenario hsmlab-scenario.yaml --shard ${{ matrix.shard }}/4 --junit hsmlab-reports/explore.xml
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: search-${{ matrix.shard }}
          path: hsmlab-reports
