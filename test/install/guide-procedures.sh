# The client procedures of the AWS CloudHSM User Guide, with the guide's options and order of steps. Each function is one procedure.
# CLIENT is the installed client. ADDRESS, ENDPOINT, CLUSTER_ID and CA describe the instance.
set -eEo pipefail
trap 'echo "Failed in line $LINENO: $BASH_COMMAND" >&2' ERR
export CLOUDHSM_PIN=user1:password1 HSM_USER=user1 HSM_PASSWORD=password1

# Succeeds if the standard input matches, and prints it otherwise.
has() {
  local text
  text=$(cat)
  grep -qE "$1" <<<"$text" || { echo "$text" >&2; return 1; }
}
interactive() {
  printf '%s\n' 'login --username user1 --role crypto-user' password1 "$@" quit | CLOUDHSM_PIN='' "$CLIENT/bin/cloudhsm-cli" interactive
}
# The answers to the questions of `openssl req`.
subject() { printf '%s\n' US WA Seattle Example Web localhost '' '' ''; }

configure_tools() {
  install -m 644 "$CA" "$CLIENT/etc/"
  openssl req -x509 -newkey rsa:2048 -noenc -subj /CN=client -keyout ssl-client.key -out ssl-client.pem
  for tool in cli pkcs11 jce dyn openssl-provider; do
    local configure=$CLIENT/bin/configure-$tool settings=$CLIENT/etc/cloudhsm-$tool.cfg
    "$configure" --hsm-ca-cert "$CLIENT/etc/customerCA.crt"
    "$configure" --cluster-id "$CLUSTER_ID" --region us-east-1 --endpoint "$ENDPOINT"
    "$configure" -a "$ADDRESS"
    cp "$settings" working.cfg
    "$configure" --client-cert-hsm-tls-file "$PWD/ssl-client.pem" --client-key-hsm-tls-file "$PWD/ssl-client.key"
    "$configure" --disable-key-availability-check
    "$configure" --default-retry-mode off
    "$configure" --log-level info
    "$configure" --log-type file --log-file "$PWD/$tool.log" --log-rotation daily --log-level info
    "$configure" --log-type term --log-level info
    for value in ssl-client.key 'check": true' '"off"' '"term"'; do has "$value" <"$settings"; done
    cp working.cfg "$settings"
  done
}

# Writes NAME.key and NAME.crt. The further arguments select the engine or the provider.
server_key() {
  local name=$1 kind
  case $name in
    *rsa) kind=$'rsa \\\n--public-exponent 65537 \\\n--modulus-size-bits 2048' ;;
    *ec) kind=$'ec \\\n--curve prime256v1' ;;
  esac
  interactive "key generate-asymmetric-pair $kind --public-label ${name}_pub --private-label $name --private-attributes sign=true" \
    "key generate-file --encoding reference-pem --path $name.key --filter attr.label=$name" | has 'Successfully generated key file'
  subject | openssl req "${@:2}" -new -key "$name.key" -out "$name.csr"
  openssl x509 "${@:2}" -req -days 365 -in "$name.csr" -signkey "$name.key" -out "$name.crt"
  openssl verify -check_ss_sig -CAfile "$name.crt" "$name.crt"
}

openssl_engine() {
  openssl engine -t cloudhsm | has '\[ available \]'
  server_key engine_rsa -engine cloudhsm
  server_key engine_ec -engine cloudhsm
  openssl genrsa -engine cloudhsm -out generated.key 3072
  CLOUDHSM_PIN='' n3fips_password=user1:password1 openssl dgst -engine cloudhsm -sign generated.key -out signature engine_ec.crt
}

# These steps work only without --strict.
known_issues() {
  server_key known_rsa -engine cloudhsm
  server_key known_ec -engine cloudhsm
  echo noon | openssl pkeyutl -engine cloudhsm -encrypt -inkey known_rsa.key -pkeyopt rsa_padding_mode:oaep -out sealed
  openssl dgst -engine cloudhsm -sha1 -sign known_ec.key -out signature sealed
}

openssl_provider() {
  local system
  system=$(command -v openssl)
  PATH=$(dirname "$NEWER_OPENSSL"):$PATH
  openssl list -providers -provider cloudhsm | tr -d '\n' | has 'AWS CloudHSM OpenSSL Provider.*active.*OpenSSL Default Provider.*active'
  server_key provider_rsa -provider cloudhsm -provider default -sha256
  server_key provider_ec -provider cloudhsm -provider default -sha256
  if [[ $("$system" version) = 'OpenSSL 3.0.'* ]]; then
    "$system" list -providers -provider cloudhsm | has 'status: inactive'
    { ! "$system" dgst -provider cloudhsm -sign provider_ec.key "$CA" 2>&1; } | has 'needs OpenSSL 3.2'
  fi
}

# keytool asks for the passwords and the name, because the guide's commands give none.
store() { keytool "$@" -keystore example.store -storetype CLOUDHSM -J-classpath "-J$CLIENT/java/*"; }
password() { printf '%s\n' changeit "$@"; }
signer() { password | jarsigner -keystore example.store -sigalg sha512withrsa -storetype CloudHSM -J-classpath "-J$CLIENT/java/*" \
  "-J-Djava.library.path=$CLIENT/lib" "$@"; }

keytool_and_jarsigner() {
  password changeit '' | store -genseckey -alias secret -keyalg aes -keysize 256
  password localhost Web Example Seattle WA US yes '' | store -genkeypair -alias pair -keyalg rsa -keysize 2048 -sigalg sha512withrsa
  password | store -certreq -alias pair -file pair.csr
  openssl req -x509 -newkey rsa:2048 -noenc -subj /CN=root -keyout root.key -out root.crt
  openssl x509 -req -in pair.csr -CA root.crt -CAkey root.key -out pair.crt
  password yes | store -import -trustcacerts -alias rootCAcert -file root.crt
  password | store -importcert -noprompt -alias pair -file pair.crt
  password | store -exportcert -alias pair -file exported.crt
  openssl x509 -in pair.crt -outform DER | cmp - exported.crt
  jar --create --file app.jar pair.csr
  signer -signedjar signed.jar app.jar pair
  signer -verify signed.jar pair | has 'jar verified'
  password | store -delete -alias rootCAcert
  [[ $(password | store -list) != *[Rr]oot* ]]
  for label in secret pair; do interactive "key list --filter attr.label=$label" | has '"total_key_count": 1'; done
}

# The key store for Tomcat. jce.long.ts runs Tomcat itself.
jsse_key_store() {
  local options=(-keystore jsse.keystore -storetype CLOUDHSM -J-classpath "-J/*:$CLIENT/java/*:./*" -keypass of-the-key -storepass of-the-store)
  keytool -genkeypair -alias site -keyalg RSA -keysize 2048 -sigalg SHA256withRSA -dname CN=localhost "${options[@]}" \
    -provider com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider -providerpath "$CLIENT"/java/cloudhsm-jce-5*.jar
  keytool -certreq -keyalg RSA -alias site -file site.csr "${options[@]}"
  keytool -gencert -infile site.csr -outfile site.crt -alias site -sigalg SHA256withRSA "${options[@]}"
  keytool -import -alias site -file site.crt -v "${options[@]}"
  openssl x509 -inform der -in site.crt -out site.pem
  openssl verify -check_ss_sig -CAfile site.pem site.pem
}

# "HSM throttling", with --capacity.
java_throttling() {
  "$CLIENT/bin/configure-jce" --default-retry-mode off
  java -cp "$CLIENT/java/*" "$(dirname "$0")/Throttled.java" |
    has '^InternalException: Unexpected error with the Provider: The HSM could not queue the request for processing.$'
}

"$1"
