#!/bin/sh
# The entry point of `docker run IMAGE …`. Runs hsmlab with the arguments, or `hsmlab up` if there are none or only options.
# A script (with or without Node options) or inline code is passed to Node: docker-compose.yml names each service's script.
set -eu

names_script() {
  for word; do
    case "$word" in
      *.js | *.mjs | *.cjs | -e | --eval | -p | --print) return 0 ;;
    esac
  done
  return 1
}

case "${1:-up}" in
  node | sh | bash | cloudhsm-cli | configure-cli | configure-pkcs11 | configure-jce | configure-dyn | configure-openssl-provider) exec "$@" ;;
  *.js | *.mjs | *.cjs) exec node "$@" ;;
  accept-loss) exec node /app/services/operator/dist/bundle/main.js "$@" ;;
  hsmlab) shift ;;
  -h | --help | -V | --version) ;;
  -*) if names_script "$@"; then exec node "$@"; else set -- up "$@"; fi ;;
esac
[ $# -gt 0 ] || set -- up

# Docker publishes ports of the container's own addresses, and other containers can see only this container's volume.
export HSMLAB_HOST="${HSMLAB_HOST-0.0.0.0}" HSMLAB_SHARE="${HSMLAB_SHARE-/hsmlab}"
export HSMLAB_CONSOLE_HOST="${HSMLAB_CONSOLE_HOST-$HSMLAB_HOST}"
exec hsmlab "$@"
