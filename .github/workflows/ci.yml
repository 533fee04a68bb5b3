name: ci
on:
  push:
  pull_request:
permissions:
  contents: read
jobs:
  ci:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        node: [20, 24]
        job: [quick, rest 1/3, rest 2/3, rest 3/3, checks]
    # scripts/install-test-tools needs Debian 12 and root. Tests mount disks, and start docker daemons of their own.
    container:
      image: node:${{ matrix.node }}-bookworm
      options: --privileged --init --volume /tmp
    steps:
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: .ci/run ${{ matrix.job }}
