import { writeFile } from 'node:fs/promises'
import test from 'ava'
import { explored } from '../own-program/explored.ts'
import { privateHome } from '../own-program/private-home.ts'
import { freePorts } from '../support/free-ports.ts'
import { hasTools, toolOf } from '../support/tools.ts'

/** Repeats the bugs that docs/explore.md lists. The search must find each, and the same fault must show it without the search. */

const KEYS = `keys: [{ label: one, id: '01', type: ec }, { label: two, id: '02', type: ec }]`

const ENGINE = 'export PKCS11_MODULE_PATH=$HSMLAB_PKCS11_MODULE'
const CERTIFY = `openssl req -engine pkcs11 -keyform engine -key 'pkcs11:object=one?pin-value=user1:password1' -new -x509 -subj /CN=localhost`

const homeWithKeys = async (t: Parameters<typeof privateHome>[0], more: NodeJS.ProcessEnv = {}) => {
  const home = await privateHome(t, more)
  await writeFile(home.file('keys.yaml'), KEYS)
  /** Runs shell lines on a private instance. */
  const byHand = (script: string) => home.hsmlab('run', '--strict', '--fixtures', 'keys.yaml', '--', 'sh', '-c', script)
  const search = (...args: ReadonlyArray<string>) => explored(home, '--fixtures', 'keys.yaml', ...args)
  return { home, byHand, search }
}

test.serial('libp11 deadlocks when C_OpenSession fails', async (t) => {
  if (!hasTools(t, 'openssl', 'openssl pkcs11 engine', 'libhsmlab_pkcs11.so')) return
  const { byHand, search } = await homeWithKeys(t)
  const found = await search('--only', 'C_OpenSession,error', '--', 'sh', '-c', `${ENGINE}; ${CERTIFY}`)
  t.like(found.findings[0], { id: 'hangs/error' })
  const ran = await byHand(
    `${ENGINE}; hsmlab chaos call C_OpenSession --error CKR_DEVICE_ERROR --nth 1; timeout 10 ${CERTIFY}`,
  )
  t.is(ran.status, 124, ran.text)
})

test.serial('nginx with libp11 does not recover from lost sessions', async (t) => {
  if (!hasTools(t, 'nginx', 'curl', 'openssl', 'openssl pkcs11 engine', 'libhsmlab_pkcs11.so')) return
  const { home, byHand, search } = await homeWithKeys(t)
  await writeFile(
    home.file('serve.sh'),
    `cd "$HSMLAB_DATA"; export OPENSSL_CONF=engine.cnf
cat > engine.cnf <<END
openssl_conf = init
[init]
engines = engines
[engines]
pkcs11 = pkcs11
[pkcs11]
engine_id = pkcs11
MODULE_PATH = $HSMLAB_PKCS11_MODULE
PIN = user1:password1
init = 1
END
cat > nginx.conf <<END
user $(id -un) $(id -gn); daemon off; pid nginx.pid; env HSMLAB_DATA; events { }
http { access_log off; server { listen 127.0.0.1:$PORT ssl; return 200;
  ssl_certificate ${home.file('one.pem')}; ssl_certificate_key "engine:pkcs11:pkcs11:object=one"; } }
END
exec '${toolOf(t, 'nginx')}' -p "$PWD" -c nginx.conf -e error.log`,
  )
  const [setup, request] = [`${ENGINE}; ${CERTIFY} -out one.pem`, `curl -sSfk --noproxy '*' https://127.0.0.1:$PORT/`]
  const found = await search(
    '--setup',
    setup,
    '--request',
    request,
    '--only',
    'serving,C_Sign#1,sessions',
    '--',
    'sh',
    'serve.sh',
  )
  t.like(found.findings[0], { id: 'no-recovery/login' })
  const ran = await byHand(
    `${setup}; export PORT=${(await freePorts(1))[0]}; sh serve.sh & until ${request}; do sleep 0.2; done
    hsmlab chaos lose-sessions; for each in 1 2 3 4 5; do sleep 1; ${request} || echo failed; done; kill $!; wait`,
  )
  t.is(ran.text.match(/^failed$/gm)?.length, 5, ran.text)
})

test.serial('ssh-keygen -D exits 0 with a key missing', async (t) => {
  if (!hasTools(t, 'ssh-keygen', 'libhsmlab_pkcs11.so')) return
  const { home, byHand, search } = await homeWithKeys(t, { SSH_ASKPASS: './pin', SSH_ASKPASS_REQUIRE: 'force' })
  await writeFile(home.file('pin'), '#!/bin/sh\necho user1:password1', { mode: 0o755 })
  const list = 'ssh-keygen -D "$HSMLAB_PKCS11_MODULE" > "$HSMLAB_DATA/listed"'
  const check = 'test "$(wc -l < "$HSMLAB_DATA/listed")" = 2'
  const found = await search('--check', check, '--only', 'C_GetAttributeValue,error', '--', 'sh', '-c', list)
  t.like(found.findings[0], { id: 'check-fails/after-success' })
  const ran = await byHand(
    `hsmlab chaos call C_GetAttributeValue --error CKR_DEVICE_ERROR --nth 3; ${list} && wc -l < "$HSMLAB_DATA/listed"`,
  )
  t.regex(ran.text, /^1$/m)
})

test.serial('cosign leaves an extra KMS key when the response of CreateKey is lost', async (t) => {
  if (!hasTools(t, 'cosign', 'aws')) return
  const { byHand, search } = await homeWithKeys(t, { AWS_EC2_METADATA_DISABLED: 'true' })
  const generate = `: "\${AWS_ENDPOINT_URL:?}"; cd "$HSMLAB_DATA"; '${toolOf(t, 'cosign')}' generate-key-pair --kms awskms:///alias/releases`
  const found = await search('--only', 'kms:CreateKey,lost-answer', '--', 'sh', '-c', generate)
  t.like(found.findings[0], { id: 'leaves-more/kms-key' })
  const count = `'${toolOf(t, 'aws')}' --endpoint-url "$AWS_ENDPOINT_URL" kms list-keys --query 'length(Keys)'`
  const ran = await byHand(
    `hsmlab chaos aws kms:CreateKey --error KMSInternalException --after --nth 1; ${generate} && ${count}`,
  )
  t.regex(ran.text, /^2$/m)
})

test.serial('Vault is left initialized without a root token when KMS fails during its initialization', async (t) => {
  if (!hasTools(t, 'vault')) return
  const { home, byHand, search } = await homeWithKeys(t, { AWS_EC2_METADATA_DISABLED: 'true' })
  const vault = `VAULT_ADDR=http://127.0.0.1:$PORT '${toolOf(t, 'vault')}'`
  await writeFile(
    home.file('serve.sh'),
    `cd "$HSMLAB_DATA"
cat > vault.hcl <<END
disable_mlock = true
storage "file" { path = "storage" }
listener "tcp" {
  address = "127.0.0.1:$PORT"
  tls_disable = true
}
seal "awskms" {
  kms_key_id = "alias/hsmlab"
  endpoint = "\${AWS_ENDPOINT_URL:?}"
}
END
exec '${toolOf(t, 'vault')}' server -config vault.hcl`,
  )
  const hasToken = 'grep -qs "Root Token" "$HSMLAB_DATA/init"'
  const request = `${hasToken} || ${vault} operator init -recovery-shares 1 -recovery-threshold 1 > "$HSMLAB_DATA/init"`
  const server = ['--ready', 'Vault server started', '--request', request, '--', 'sh', 'serve.sh']
  const found = await search('--only', 'serving,kms:Encrypt,persistent', ...server)
  t.like(found.findings[0], { id: 'no-recovery/error' })
  const ran = await byHand(
    `export PORT=${(await freePorts(1))[0]}; sh serve.sh > log 2>&1 & until grep -qs 'server started' log; do sleep 0.2; done
    hsmlab chaos aws kms:Encrypt --error KMSInternalException --nth 2 --times 100; ${request}
    hsmlab chaos heal; ${request}; ${hasToken} || echo 'no token'; kill $!; wait`,
  )
  t.regex(ran.text, /already initialized[^]*no token|no token[^]*already initialized/)
})
