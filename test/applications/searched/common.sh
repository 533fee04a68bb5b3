# Each file in this folder holds the commands of one program: `sh FILE setup`, `job`, `request` and `check`.
# Every run writes into $HSMLAB_DATA, which the search restores to its state after the setup.
set -eu
: "${AWS_ENDPOINT_URL:?}"
M=$HSMLAB_PKCS11_MODULE
OUT=$HSMLAB_DATA
export PIN=user1:password1 PKCS11_MODULE_PATH="$M" AWS_EC2_METADATA_DISABLED=true

new_key() { # label, id, type
  pkcs11-tool --module "$M" --login --pin $PIN --keypairgen --key-type "${3:-EC:prime256v1}" --label "$1" --id "$2" --private
}

objects() { pkcs11-tool --module "$M" --login --pin $PIN --list-objects "$@"; }

certify() { # label, then options of openssl req
  label=$1 && shift
  openssl req -engine pkcs11 -keyform engine -key "pkcs11:object=$label?pin-value=$PIN" -new -x509 -subj /CN=localhost "$@"
}

https_request() { curl -sSfk --noproxy '*' "https://127.0.0.1:$PORT/"; }

nginx_conf() { # certificate, key
  echo "user $(id -un) $(id -gn); daemon off; pid nginx.pid; env HSMLAB_DATA; events { }
    http { access_log off; server { listen 127.0.0.1:$PORT ssl; return 200; ssl_certificate $1; ssl_certificate_key \"$2\"; } }"
}

aws() { command aws --endpoint-url "$AWS_ENDPOINT_URL" "$@"; }
