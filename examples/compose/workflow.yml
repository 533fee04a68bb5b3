# A GitHub Actions job for a checkout of hsmlab's repository. Put it into .github/workflows.
name: zones
on: push
permissions:
  contents: read
jobs:
  zones:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    defaults:
      run:
        working-directory: examples/compose
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
        working-directory: .
      - run: docker compose up --build --wait
      - run: node ../../packages/cli/bin/hsmlab.mjs chaos run zones.yaml --docker --junit hsmlab-reports/junit.xml
      - if: failure()
        run: docker compose logs --tail 100
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: hsmlab-reports
          path: examples/compose/hsmlab-reports
