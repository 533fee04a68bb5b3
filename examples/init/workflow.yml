name: hsmlab
on: push
jobs:
  test:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - run: echo "$PWD/node_modules/.bin" >> "$GITHUB_PATH"
      - run: hsmlab run -- npm test
      # Remove the incidents if your program uses only standard KMS keys, because they cannot hit it.
      - run: hsmlab chaos run incidents --scenario hsmlab-scenario.yaml --fail-on 4
      - run: hsmlab chaos explore --scenario hsmlab-scenario.yaml --fail-on 4 --junit hsmlab-reports/explore.xml
        if: ${{ !cancelled() }}
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: hsmlab-reports
          path: hsmlab-reports
