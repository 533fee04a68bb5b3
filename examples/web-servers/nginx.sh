#!/bin/sh
# nginx with its TLS key in the HSMs, set up as in AWS's guide. `setup` creates the key, and `serve` listens on $PORT.
set -eu
export CLOUDHSM_ROLE=crypto-user CLOUDHSM_PIN=user1:password1 OPENSSL_ENGINES="$PWD/client/engines"

setup() {
  hsmlab install-client --prefix "$PWD/client"
  client/bin/cloudhsm-cli key generate-asymmetric-pair ec --curve prime256v1 \
    --public-label site --private-label site --private-attributes sign=true
  rm -f site.key
  client/bin/cloudhsm-cli key generate-file --encoding reference-pem --path site.key --filter attr.label=site attr.class=private-key
  openssl req -new -x509 -engine cloudhsm -key site.key -subj /CN=localhost -out site.crt
}

serve() {
  cat >nginx.conf <<END
user $(id -un) $(id -gn);
worker_processes 2;
daemon off;
pid nginx.pid;
ssl_engine cloudhsm;
env CLOUDHSM_PIN;
env HSMLAB_DATA;
events { }
http {
  access_log off;
  server { listen 127.0.0.1:$PORT ssl; ssl_certificate site.crt; ssl_certificate_key site.key; return 200; }
}
END
  exec nginx -p "$PWD" -c nginx.conf -e stderr
}

"$@"
