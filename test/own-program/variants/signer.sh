#!/bin/sh
# The example signers with cloudhsm-cli. The argument names one.
export CLOUDHSM_ROLE=crypto-user CLOUDHSM_PIN=user1:password1

retry() {
  for pause in 0.1 0.2 0.4; do
    "$@" && return
    sleep $pause
  done
  "$@"
}
generate() {
  cloudhsm-cli key generate-asymmetric-pair ec --curve prime256v1 --public-label public --private-label orders --private-attributes sign=true
}
ensure_key() {
  keys=$(cloudhsm-cli key list --filter attr.label=orders) || { echo "$keys" && return 1; }
  echo "$keys" | grep -q orders || generate
}
sign() { cloudhsm-cli crypto sign ecdsa --key-filter attr.label=orders --hash-function sha256 --data b3JkZXIgMQ==; }

case $1 in
  corrected) retry ensure_key && retry sign ;;
  no_retry) ensure_key && sign ;;
  key_twice) retry generate ;;
  hides_error) retry ensure_key && retry sign || true ;;
esac
