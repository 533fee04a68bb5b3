. "$(dirname "$0")/common.sh"

LIBRARIES=$(echo "$TRIXIE"/usr/lib/*-linux-gnu)
setup() { new_key one 01 && new_key two 02; }
job() { exec $(echo "$LIBRARIES"/ld-linux*) --library-path $LIBRARIES $TRIXIE/usr/bin/p11-kit list-objects --provider "$M" --login "pkcs11:token=hsm1?pin-value=$PIN" >"$OUT/listed"; }
check() { test "$(grep -c '^Object' "$OUT/listed")" = 4; }

"$@"
