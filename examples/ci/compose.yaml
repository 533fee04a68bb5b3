# compose.yaml
# The suite starts when hsmlab is healthy. Run it with: docker compose run --rm suite
services:
  hsmlab:
    image: registry.example.com/hsmlab
    volumes:
      - hsmlab:/hsmlab
  suite:
    image: registry.example.com/my-suite
    depends_on:
      hsmlab:
        condition: service_healthy
    volumes:
      - hsmlab:/hsmlab
    environment:
      AWS_ENDPOINT_URL: http://hsmlab:4580
      AWS_REGION: us-east-1
      AWS_DEFAULT_REGION: us-east-1
      AWS_ACCESS_KEY_ID: '000000000000'
      AWS_SECRET_ACCESS_KEY: hsmlab
      HSMLAB_PKCS11_SOCKET: /hsmlab/pkcs11.sock
      HSMLAB_PKCS11_MODULE: /hsmlab/libhsmlab_pkcs11.so
    command: pkcs11-tool --module /hsmlab/libhsmlab_pkcs11.so --login --pin user1:password1 --keygen --key-type AES:32 --private --sensitive --label ci
volumes:
  hsmlab: {}
