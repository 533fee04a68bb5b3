# Builds the release and the image, and types the README's tour on each system. Only a tag publishes more than artefacts.
name: release
on:
  push:
    branches: [main]
    tags: ['v*']
  workflow_dispatch:
permissions:
  contents: read
defaults:
  run:
    shell: bash
jobs:
  tarball:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    # The compilers with which the long tests make a release.
    container: node:26-bookworm
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - name: Install the compilers
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends gcc-aarch64-linux-gnu libc6-dev-arm64-cross gcc-mingw-w64-x86-64-win32 default-jdk-headless
          micromamba create --yes --prefix /opt/zig --override-channels --channel conda-forge zig=0.15.2
      # The checkout belongs to another user.
      - run: git config --global --add safe.directory "$PWD"
      - run: npm ci
      - run: PATH="$PATH:/opt/zig/bin" npm run release
      - uses: actions/upload-artifact@v7
        with:
          name: tarball
          path: dist/release
          if-no-files-found: error

  image:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - run: docker build --tag hsmlab .
      - run: docker run --detach --name hsmlab --publish 127.0.0.1:4580:4580 hsmlab
      - run: curl --silent --show-error --fail --retry 60 --retry-delay 1 --retry-all-errors http://127.0.0.1:4580/health
      - run: docker save hsmlab:latest | gzip > hsmlab-image.tar.gz
      - uses: actions/upload-artifact@v7
        with:
          name: image
          path: hsmlab-image.tar.gz

  tour:
    needs: tarball
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-latest, shell: sh, tools: sudo apt-get update && sudo apt-get install --yes opensc }
          - { os: macos-latest, shell: sh, tools: brew install opensc }
          - { os: windows-latest, shell: cmd, tools: choco install --yes opensc }
          - { os: windows-latest, shell: powershell, tools: choco install --yes opensc }
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/download-artifact@v8
        with:
          name: tarball
      - run: ${{ matrix.tools }}
      - if: runner.os == 'Windows'
        run: printf '%s\n' 'C:\Program Files\OpenSC Project\OpenSC\tools' >> "$GITHUB_PATH"
      - run: node scripts/release/tour.mjs hsmlab-*.tgz --shell ${{ matrix.shell }}
      - if: runner.os == 'Linux'
        run: node scripts/release/tour.mjs hsmlab-*-linux-x64.tar.gz

  # Registers the key storage provider with real Windows, and signs a file with certreq and SignTool.
  key-storage-provider:
    needs: tarball
    runs-on: windows-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/download-artifact@v8
        with:
          name: tarball
      - run: npm install --global ./hsmlab-*.tgz
      - run: pwsh -NoProfile -File scripts/sign-on-windows.ps1

  # The README's first commands. ci.yml types them on Linux.
  clone:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - run: npm start -- --detach
      - run: node packages/cli/bin/hsmlab.mjs down

  ci:
    if: startsWith(github.ref, 'refs/tags/v')
    uses: ./.github/workflows/ci.yml

  long:
    if: startsWith(github.ref, 'refs/tags/v')
    uses: ./.github/workflows/long.yml

  publish:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: [image, tour, key-storage-provider, clone, ci, long]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: '{tarball,image}'
          merge-multiple: true
      # This fails too if the tag is not the version in package.json.
      - run: sha256sum --check "hsmlab-${GITHUB_REF_NAME#v}.tgz.sha256"
      - run: sha256sum hsmlab-image.tar.gz > hsmlab-image.tar.gz.sha256
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --notes 'CHANGELOG.md says what has changed, and docs/start/installation.md how to install it.' hsmlab-*
