# Functions for the cases of hints. HERE is this folder, M the PKCS#11 module, and COMMAND the start of the expected command.
: "${AWS_ENDPOINT_URL:?}"
export CLOUDHSM_ROLE=crypto-user CLOUDHSM_PIN=user1:password1 HSM_USER=user1 HSM_PASSWORD=password1 AWS_EC2_METADATA_DISABLED=true
CA=$HSMLAB_DATA/customerCA.crt
head -c 32 /dev/zero >in

# Runs a call that must fail, and finds the command in its output or in hsmlab why. The command ends with its sentence.
refused() {
  if "$@" >refusal 2>&1; then echo 'The call was not refused.' && return 1; fi
  HSMLAB_DATA=${CA%/*} hsmlab why --all >>refusal
  cat refusal
  HINT=$(grep -oPm1 -e "\\Q$COMMAND\\E(?: --endpoint-url \"[^\"]*\"|.*?(?=[.,] |[\")]|:[a-z.]|\\.?$))" refusal)
}

# Runs the printed command. An argument PLACEHOLDER=VALUE fills in a placeholder; other arguments are appended.
hint() {
  local line=$HINT each
  for each; do
    if [[ $each =~ ^[A-Z_]+= ]]; then line=${line/${each%%=*}/${each#*=}}; else line+=" $each"; fi
  done
  eval "$line"
}

admin() { CLOUDHSM_ROLE=admin CLOUDHSM_PIN=admin:password1 "$@"; }
bob() { CLOUDHSM_PIN=bob:password2 "$@"; }
create_bob() { admin cloudhsm-cli user create --username bob --role crypto-user --password password2; }
p11() { pkcs11-tool --module "$M" --login --pin "$CLOUDHSM_PIN" "$@"; }
aes() { cloudhsm-cli key generate-symmetric aes --key-length-bytes 32 --label "$1" --attributes "${@:2}"; }
ec() {
  cloudhsm-cli key generate-asymmetric-pair ec --curve secp256r1 --public-label public --private-label private \
    --public-attributes id=0x01 --private-attributes id=0x01 "$@"
}
sign() { cloudhsm-cli crypto sign ecdsa --key-filter attr.label=private --hash-function sha256 --data-path in "$@"; }
wrap() { cloudhsm-cli key wrap aes-no-pad --payload-filter attr.label=payload --wrapping-filter attr.label=kek --path wrapped; }
unwrap() { cloudhsm-cli key unwrap "$1" --filter attr.label=kek --data-path wrapped --label new --key-type-class "$2"; }
key_file() { "$@" --encoding reference-pem --path hsm.key --filter attr.label=private; }
certificate() { openssl req -x509 -newkey rsa:2048 -noenc -subj "/CN=$1" -keyout "$1.key" -out "$1.crt" "${@:2}"; }
jce() { java -cp "$(echo client/java/*.jar | tr ' ' :)" "$HERE/Hinted.java" "$1"; }
with_provider() { OPENSSL_MODULES=$PWD/client/lib "$@" -provider cloudhsm; }
install_client() { hsmlab install-client --prefix "$PWD/client"; }

# Continues as on another host, which has only the installed client.
go_remote() { install_client && cp "$CA" client/etc/ && PATH=$PWD/client/bin:$PATH && unset HSMLAB_DATA; }
remove_servers() { sed -zEi 's/"servers": *\[[^]]*\]/"servers": []/' "client/etc/cloudhsm-$1.cfg"; }

# A program that stays logged in between its calls.
build_program() { cc -I/usr/include/p11-kit-1 -o program "$HERE/program.c"; }
start_program() { build_program && coproc ./program; }
ask_program() { echo "$1" >&"${COPROC[1]}" && read -r code <&"${COPROC[0]}" && [ "$code" = 0 ]; }

# Prints the signature of user $1 for the member $2 of the file `token`.
signature() { grep -oP "\"$2\": *\"\\K[^\"]+" token | base64 -d | openssl pkeyutl -sign -inkey "$1.key" -pkeyopt digest:sha256 | base64 -w0; }
register() {
  openssl genrsa -out "$1.key" 2048 && openssl rsa -in "$1.key" -pubout -out "$1.pub"
  cloudhsm-cli quorum token-sign generate --service registration --token token
  sed -Ei "s|\"signed\": *\"\"|\"signed\": \"$(signature "$1" unsigned)\"|" token
  cloudhsm-cli user change-quorum token-sign register --public-key "$1.pub" --signed-token token && rm token
}
quorum_key() {
  create_bob && register user1 && bob register bob
  ec sign=true --share-crypto-users bob --manage-private-key-quorum-value 2 --use-private-key-quorum-value 2
}
approval() { echo "{\"username\": \"$1\", \"role\": \"crypto-user\", \"signature\": \"$(signature "$1" token)\"}"; }
type_approved_signing() {
  echo 'login --username user1 --role crypto-user --password password1'
  echo 'quorum token-sign generate --service key-usage --token token --filter attr.label=private'
  until [ -s token ]; do sleep 0.1; done
  sed -Ei "s|\"signatures\": *\[|&$(approval user1), $(approval bob)|" token
  echo 'crypto sign ecdsa --key-filter attr.label=private --hash-function sha256 --data-path in --approval token'
}

# The steps that set up a cluster. Each takes its command as arguments, so that a hint can replace it.
aws() { command "$AWS" --endpoint-url "$AWS_ENDPOINT_URL" --output text "$@"; }
show() { aws cloudhsmv2 describe-clusters --query "Clusters[0].$1"; }
await() { until [ "$(show "$1")" = "$2" ]; do sleep 0.2; done; }
create_cluster() {
  "$@" --hsm-type hsm2m.medium --mode FIPS --subnet-ids $(aws ec2 describe-subnets --query 'Subnets[].SubnetId')
  await State UNINITIALIZED
  aws cloudhsmv2 create-hsm --cluster-id "$(show ClusterId)" --availability-zone us-east-1a
  await 'Hsms[0].State' ACTIVE
}
initialize_cluster() {
  certificate ca -days 3652
  show Certificates.ClusterCsr | openssl x509 -req -days 3652 -CA ca.crt -CAkey ca.key -out cluster.crt
  "$@" --cluster-id "$(show ClusterId)" --signed-cert file://cluster.crt --trust-anchor file://ca.crt
  await State INITIALIZED
}
activate_cluster() { "$@" --password password1 && await State ACTIVE; }
