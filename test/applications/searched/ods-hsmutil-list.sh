. "$(dirname "$0")/opendnssec.sh"

job() { exec $HSMUTIL list >"$OUT/listed"; }
check() { grep '^2 keys found' "$OUT/listed"; }

"$@"
