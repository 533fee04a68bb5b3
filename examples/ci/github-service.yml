# .github/workflows/service.yml
# GitHub waits until the service is healthy. The volume gives the job the PKCS#11 socket and module.
name: service
on: push
jobs:
  test:
    runs-on: ubuntu-latest
    container:
      image: registry.example.com/my-suite
      volumes:
        - hsmlab:/hsmlab
    services:
      hsmlab:
        image: registry.example.com/hsmlab
        volumes:
          - hsmlab:/hsmlab
    env:
      AWS_ENDPOINT_URL: http://hsmlab:4580
      AWS_REGION: us-east-1
      AWS_DEFAULT_REGION: us-east-1
      AWS_ACCESS_KEY_ID: '000000000000'
      AWS_SECRET_ACCESS_KEY: hsmlab
      HSMLAB_PKCS11_SOCKET: /hsmlab/pkcs11.sock
      HSMLAB_PKCS11_MODULE: /hsmlab/libhsmlab_pkcs11.so
    steps:
      - run: pkcs11-tool --module "$HSMLAB_PKCS11_MODULE" --login --pin user1:password1 --keygen --key-type AES:32 --private --sensitive --label ci
