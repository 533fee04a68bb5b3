name: ci
on:
  push:
    branches: ['**']
  pull_request:
  # release.yml runs this workflow for a tag.
  workflow_call:
permissions:
  contents: read
jobs:
  ci:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        job: [quick, oldest, rest 1/3, rest 2/3, rest 3/3, long, checks]
    # scripts/install-test-tools needs Debian 12 and root. Tests mount disks, and start docker daemons of their own.
    container:
      image: node:26-bookworm
      options: --privileged --init --volume /tmp
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare-tests
      - run: .ci/run ${{ matrix.job }}
