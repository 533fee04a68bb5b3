. "$(dirname "$0")/java.sh"

job() { exec $NEW_KEY bob; }
check() { keytool $STORE -list -alias ann | grep PrivateKeyEntry; }

"$@"
