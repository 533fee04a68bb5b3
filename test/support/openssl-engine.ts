/** An `openssl.cnf` with which OpenSSL's PKCS#11 engine loads `module` and logs in with `pin`. */
export const engineConfiguration = (module: string, pin: string): string => `openssl_conf = openssl_init
[openssl_init]
engines = engines
[engines]
pkcs11 = pkcs11
[pkcs11]
engine_id = pkcs11
MODULE_PATH = ${module}
PIN = ${pin}
init = 0
[req]
distinguished_name = name
[name]
`
