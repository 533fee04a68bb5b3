name: long tests
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
jobs:
  long:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    # As in ci.yml.
    container:
      image: node:26-bookworm
      options: --privileged --init --volume /tmp
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare-tests
      - run: scripts/install-test-tools --long
      - run: npm ci
      - run: npm run test:long
        env:
          HSMLAB_BUG_FINDS: 16
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: test-long
          path: dist/test-results
