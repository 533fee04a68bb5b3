# .github/workflows/container.yml
# The job mounts one of its folders, which receives the PKCS#11 socket and module.
name: container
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
      - name: Start hsmlab
        run: |
          mkdir .hsmlab
          docker run --detach --name hsmlab --publish 127.0.0.1:4580:4580 --user "$(id -u):$(id -g)" \
            --volume "$PWD/.hsmlab:$PWD/.hsmlab" --env HSMLAB_SHARE="$PWD/.hsmlab" registry.example.com/hsmlab
          curl --silent --show-error --fail --retry 60 --retry-delay 1 --retry-all-errors http://127.0.0.1:4580/health
          docker exec --env GITHUB_ACTIONS hsmlab hsmlab env --format github >> "$GITHUB_ENV"
      - run: npm test
