. "$(dirname "$0")/java.sh"

job() { exec keytool $STORE -importcert -noprompt -alias ann -file chain.pem; }
check() { keytool $STORE -list -alias ann | grep PrivateKeyEntry; }
# keytool uses the alias as the id of the key and its certificate.
repair() {
  openssl x509 -in chain.pem -outform DER -out ann.der
  pkcs11-tool --module "$M" --login --pin $PIN --write-object ann.der --type cert --label ann --id "$(printf ann | od -An -tx1 | tr -d ' ')"
}
sign() { jarsigner $STORE -signedjar "$OUT/app.jar" app.jar ann && jarsigner -verify "$OUT/app.jar" | grep 'jar verified'; }

"$@"
