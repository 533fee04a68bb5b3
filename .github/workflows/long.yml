name: long tests
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  long:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    # As in ci.yml.
    container:
      image: node:24-bookworm
      options: --privileged --init --volume /tmp
    steps:
      - uses: actions/checkout@v4
        with:
          # A test builds the clients of an earlier release.
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      # A test clones the checkout, which belongs to another user.
      - run: git config --global --add safe.directory '*'
      - run: scripts/install-test-tools --long
      - run: npm ci
      - run: npm run test:long -- --jobs 3
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: test-long
          path: dist/test-long
