name: Prepare the tests
description: Adds micromamba, Wycheproof's vectors and a code cache to a container job that has checked out hsmlab.
runs:
  using: composite
  steps:
    - uses: mamba-org/setup-micromamba@v3
      with:
        micromamba-binary-path: /usr/local/bin/micromamba
        init-shell: none
    - uses: actions/checkout@v7
      with:
        repository: C2SP/wycheproof
        ref: dac1dd4729fd1f8dd9e1e9f3dce51d783da6c166
        sparse-checkout: testvectors_v1
        path: wycheproof
        persist-credentials: false
    - shell: bash
      run: |
        # The checks would read these files as sources.
        mv wycheproof /var/cache/wycheproof
        echo HSMLAB_VECTORS=/var/cache/wycheproof >> "$GITHUB_ENV"
        # The home folder belongs to another user, so hsmlab would not cache its compiled code there.
        echo XDG_CACHE_HOME=/root/.cache >> "$GITHUB_ENV"
        # Tests clone the checkout, which belongs to that user too.
        git config --system --add safe.directory '*'
