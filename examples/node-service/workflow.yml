# A GitHub Actions job for a copy of this folder that has hsmlab's tarball as a development dependency. Put it into .github/workflows.
name: gate
on: push
permissions:
  contents: read
jobs:
  gate:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - run: npm test
      - run: npm run gate
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: hsmlab-reports
          path: hsmlab-reports
