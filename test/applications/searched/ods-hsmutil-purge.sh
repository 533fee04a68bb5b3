. "$(dirname "$0")/opendnssec.sh"

job() { exec $HSMUTIL -f purge hsm; }

"$@"
