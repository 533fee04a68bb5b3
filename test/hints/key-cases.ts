import type { HintCase } from './hint-case.ts'

const SET = 'cloudhsm-cli key set-attribute'
/** AWS's provider needs OpenSSL 3.2, and Debian 12 has 3.0. */
const OLD_OPENSSL = ['--allow-rule', 'provider-openssl']
const ECDH = 'echo derive | ./program'

/** For each flag: the setup of a key that lacks it, and a call that needs it. */
const FLAGS: Readonly<Record<string, readonly [setup: string, call: string]>> = {
  sign: ['ec', 'sign'],
  verify: [
    'ec sign=true; p11 --sign -m ECDSA-SHA256 --id 01 -i in -o out',
    'cloudhsm-cli crypto verify ecdsa --key-filter attr.label=public --hash-function sha256 --data-path in --signature-path out',
  ],
  encrypt: ['aes key id=0x01', 'p11 --encrypt -m AES-ECB --id 01 -i in -o out'],
  decrypt: ['aes key id=0x01', 'p11 --decrypt -m AES-ECB --id 01 -i in -o out'],
  wrap: ['aes payload id=0x01; aes kek wrap=false', 'wrap'],
  unwrap: ['aes payload id=0x01; aes kek wrap=true; wrap', 'unwrap aes-no-pad aes'],
  derive: ['ec; configure-pkcs11 --enable-ecdh-without-kdf; build_program', ECDH],
  destroyable: ['aes key destroyable=false', 'cloudhsm-cli key delete --filter attr.label=key'],
}

/** Hints about keys and mechanisms. */
export const KEY_CASES: ReadonlyArray<HintCase> = [
  ...Object.entries(FLAGS).map(([flag, [setup, call]]) => ({
    title: `a key with ${flag}=false`,
    command: SET,
    setup,
    call,
  })),
  {
    title: "another user's key in a running program",
    command: SET,
    source: 'domain/src/key/flag-hints.ts',
    setup: 'create_bob; ec --share-crypto-users bob; bob start_program',
    call: 'ask_program sign',
  },
  {
    title: 'an untrusted wrapping key',
    command: SET,
    setup: 'aes payload wrap-with-trusted=true; aes kek wrap=true',
    call: 'wrap',
    follow: 'admin hint',
  },
  {
    title: 'a crypto user who sets trusted',
    command: SET,
    setup: 'aes payload wrap-with-trusted=true; aes kek wrap=true',
    call: `${SET} --filter attr.label=kek --name trusted --value true`,
    follow: 'admin hint',
    outcome: 'wrap',
  },
  {
    title: 'C_SetAttributeValue',
    command: SET,
    setup: 'ec sign=true',
    call: 'p11 --set-id 05 --id 01 --type privkey',
    follow: 'hint NAME=id VALUE=0x05',
    outcome: 'p11 --sign -m ECDSA --id 05 -i in -o out',
  },
  {
    title: 'C_SetAttributeValue',
    command: 'configure-pkcs11 --enable-copy-object',
    source: 'pkcs11-server/src/connection/object-calls.ts',
    setup: 'ec',
    call: 'p11 --set-id 05 --id 01 --type privkey',
  },
  {
    title: 'C_CopyObject',
    command: 'configure-pkcs11 --enable-copy-object',
    source: 'pkcs11-server/src/connection/creation-calls.ts',
    setup: 'ec; build_program',
    call: 'echo copy | ./program',
  },
  {
    title: 'a certificate',
    command: 'configure-pkcs11 --enable-certificate-storage',
    source: 'pkcs11-server/src/connection/creation-calls.ts',
    setup: 'certificate site -outform DER',
    call: 'p11 --write-object site.crt --type cert --id 01',
  },
  {
    title: 'a key that is no longer shared',
    command: 'cloudhsm-cli key share',
    source: 'domain/src/key/access.ts',
    setup: `create_bob; ec sign=true --share-crypto-users bob; bob start_program; ask_program sign
      cloudhsm-cli key unshare --filter attr.label=private --username bob --role crypto-user`,
    call: 'ask_program sign',
    follow: 'hint LABEL=private USER=bob',
  },
  {
    title: 'a key with a quorum',
    command: 'cloudhsm-cli interactive',
    source: 'domain/src/hsm/quorum-approval.ts',
    setup: 'quorum_key',
    call: 'sign',
    follow: 'type_approved_signing | hint | tee out',
    outcome: `grep '"signature"' out`,
  },
  {
    title: 'a quorum token of an earlier login',
    command: 'cloudhsm-cli interactive',
    source: 'cloudhsm-cli/src/cloudhsm/commands/approval.ts',
    setup:
      'quorum_key; type_approved_signing | grep --line-buffered -v ^crypto | cloudhsm-cli interactive; mv token old',
    call: 'sign --approval old',
    follow: 'type_approved_signing | hint | tee out',
    outcome: `grep '"signature"' out`,
  },
  {
    title: 'a wrapped key in PKCS#1',
    command: 'openssl pkcs8',
    source: 'hsm-node/src/operations/key-routes.ts',
    setup: `p11 --write-object in --type secrkey --key-type AES:32 --label kek --usage-wrap --private --sensitive
      ${SET} --filter attr.label=kek --name unwrap --value true
      openssl genrsa 2048 | openssl rsa -traditional -outform DER -out key`,
    call: `openssl enc -id-aes256-wrap-pad -K ${'00'.repeat(32)} -iv A65959A6 -in key -out wrapped && unwrap aes-zero-pad rsa-private`,
    follow: 'hint NEW_KEY=new KEY=key; mv new key',
  },
  {
    title: '3DES in FIPS mode',
    command: 'hsmlab up',
    source: 'crypto/src/mechanism-rules.ts',
    setup: 'build_program',
    call: 'echo 3des | ./program',
    follow: 'hint NEW_FOLDER=other --detach; export HSMLAB_DATA=$PWD/other',
  },
  {
    title: 'CKM_AES_KEY_WRAP',
    command: 'configure-pkcs11 --aes-key-wrap-mapping',
    source: 'crypto/src/mechanism-rules.ts',
    setup: 'aes kek id=0x01 wrap=true; aes payload id=0x02',
    call: 'p11 --wrap -m AES-KEY-WRAP --id 01 --application-id 02 -o out',
  },
  {
    title: 'ECDSA with SHA-1',
    command: 'configure-pkcs11 --enable-ecdsa-with-weak-hash-function',
    source: 'pkcs11-server/src/operations/weak-hash.ts',
    setup: 'ec sign=true',
    call: 'p11 --sign -m ECDSA-SHA1 --id 01 -i in -o out',
  },
  {
    title: "ECDSA with SHA-1 in OpenSSL's engine",
    command: 'configure-dyn --enable-ecdsa-with-weak-hash-function',
    source: 'pkcs11-server/src/operations/weak-hash.ts',
    up: ['--strict'],
    tools: ['libcloudhsm_openssl_engine.so'],
    setup: 'install_client; ec sign=true; key_file cloudhsm-cli key generate-file',
    call: 'OPENSSL_ENGINES=$PWD/client/engines openssl dgst -engine cloudhsm -sha1 -sign hsm.key -out out in',
  },
  {
    title: 'ECDSA with SHA-1 in CloudHSM CLI',
    command: 'configure-cli --enable-ecdsa-with-weak-hash-function',
    source: 'client/src/socket/crypto-handlers.ts',
    up: ['--strict'],
    setup: 'ec sign=true',
    call: 'cloudhsm-cli crypto sign ecdsa --key-filter attr.label=private --hash-function sha1 --data-path in',
  },
  {
    title: 'ECDH without a KDF',
    command: 'configure-pkcs11 --enable-ecdh-without-kdf',
    source: 'pkcs11-server/src/operations/mechanism-parameter.ts',
    setup: 'ec derive=true; build_program',
    call: ECDH,
  },
  {
    title: 'the file of a deleted key',
    command: 'cloudhsm-cli key generate-file',
    source: 'pkcs11-module/native/keys/hsm.c',
    tools: ['libcloudhsm_openssl_engine.so'],
    setup: `install_client; ec; key_file cloudhsm-cli key generate-file
      cloudhsm-cli key delete --filter attr.label=private; ec sign=true`,
    call: 'OPENSSL_ENGINES=$PWD/client/engines openssl dgst -engine cloudhsm -sign hsm.key -out out in',
    follow: 'key_file hint',
  },
  {
    title: "a new key in OpenSSL's provider",
    command: 'cloudhsm-cli key generate-asymmetric-pair',
    source: 'pkcs11-module/native/provider/unsupported.c',
    up: OLD_OPENSSL,
    tools: ['libcloudhsm_openssl_provider.so'],
    setup: 'install_client',
    call: 'with_provider openssl genpkey -propquery provider=cloudhsm -algorithm RSA',
    follow: 'hint ec --curve secp256r1 --public-label public --private-label private --private-attributes sign=true',
    outcome: 'sign',
  },
  {
    title: "encryption in OpenSSL's provider",
    command: 'openssl pkey',
    source: 'pkcs11-module/native/provider/unsupported.c',
    up: OLD_OPENSSL,
    tools: ['libcloudhsm_openssl_provider.so'],
    setup: `install_client
      cloudhsm-cli key generate-asymmetric-pair rsa --modulus-size-bits 2048 --public-exponent 65537 --public-label public --private-label private
      key_file cloudhsm-cli key generate-file`,
    call: 'with_provider openssl pkeyutl -encrypt -inkey hsm.key -in in -out out',
    follow: 'with_provider hint -in hsm.key -out public.pem',
    outcome: 'openssl pkeyutl -encrypt -pubin -inkey public.pem -in in -out out',
  },
  {
    title: 'getEncoded in Java',
    command: 'configure-jce --enable-clear-key-extraction-in-software',
    source: 'jce-provider/java/hsmlab/jce/Extraction.java',
    tools: ['cloudhsm-jce.jar'],
    setup: 'install_client; aes payload id=0x01; configure-jce --log-type term --log-level debug',
    call: 'jce extract',
  },
  {
    title: 'deleteEntry in Java',
    command: 'cloudhsm-cli key delete',
    source: 'jce-provider/java/hsmlab/jce/HsmKeyStore.java',
    tools: ['cloudhsm-jce.jar'],
    setup: 'install_client; aes payload id=0x01',
    call: 'jce delete',
    follow: 'hint --filter attr.label=payload',
  },
]
