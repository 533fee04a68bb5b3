#!/bin/sh
# Docker's health check: requests /health from the service (HSMLAB_HEALTH_SOCKET is set) or from the instance's AWS endpoint.
# A start of Node every few seconds would cost more than the service itself. Debian's images have bash, and Alpine's have wget.

LIMIT_SECONDS=20

file="${HSMLAB_HEALTH_SOCKET:-$HSMLAB_DATA/instance}.json"
[ -e "$file" ] || { echo 'not ready yet' && exit 1; }
address=
while read -r line || [ -n "$line" ]; do
  case "$line" in
    *'"endpoint": "http://'*)
      address="${line#*'"endpoint": "http://'}"
      address="${address%%[\"/]*}"
      ;;
  esac
done <"$file"

if [ -n "$address" ] && command -v bash >/dev/null; then
  exec bash -c '
    host="${1%:*}"
    exec 3<>"/dev/tcp/${host//[][]/}/${1##*:}" || exit 1
    printf "GET /health HTTP/1.0\r\nHost: %s\r\n\r\n" "$1" >&3
    read -r -d "" -t "$2" response <&3
    [[ $response == "HTTP/1.1 200 "* ]] && exit
    echo "${response:-no answer}"
    exit 1' healthcheck "$address" "$LIMIT_SECONDS"
elif [ -n "$address" ] && command -v wget >/dev/null; then
  # Docker's own timeout ends it. The option -T crashes some builds of busybox.
  unset http_proxy
  exec wget -q -O /dev/null "http://$address/health"
else
  exec node "${0%.sh}.mjs"
fi
