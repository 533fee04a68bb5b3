import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { temporaryFolder } from '../support/ci/machine.ts'
import { makeDebianImage } from '../support/compose/debian-image.ts'
import { builtContext, DEBIAN_IMAGE, makeNodeImage, NODE_IMAGE } from '../support/compose/images.ts'
import { commandsUnder, openTerminal } from '../support/compose/terminal.ts'
import { read } from '../support/repository.ts'
import { hasTools, toolOf } from '../support/tools.ts'

const PAGE = 'docs/chaos/compose.md'
const firstBlock = (page: string, language: string): string =>
  new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\``, 'ms').exec(read(page))?.[1] ?? ''

const PKCS11 = 'pkcs11-tool --module /opt/cloudhsm/lib/libcloudhsm_pkcs11.so --login --pin app:appPassword1'
const ALICE = 'AWS_ACCESS_KEY_ID=AKIAIOSFODNN7EXAMPLE AWS_SECRET_ACCESS_KEY=alice-secret'
/** Signs until the first error, without a retry. */
const SIGNER = `import PyKCS11 as p11
library = p11.PyKCS11Lib()
library.load("/opt/cloudhsm/lib/libcloudhsm_pkcs11.so")
session = library.openSession(library.getSlotList()[0])
session.login("app:appPassword1")
[key] = session.findObjects([(p11.CKA_CLASS, p11.CKO_PRIVATE_KEY), (p11.CKA_LABEL, "signing")])
print("signing", flush=True)
while True: session.sign(key, bytes(32), p11.Mechanism(p11.CKM_ECDSA))`

test("a composition takes the user's fixtures, IAM file and switches, and enforces the default rules", async (t) => {
  if (!hasTools(t, 'aws', 'pytest with PyKCS11')) return
  const terminal = await openTerminal(t, { NODE_IMAGE, COMPOSE_PROJECT_NAME: 'own' })
  if (terminal === undefined) return
  await makeNodeImage(terminal.dockerd, toolOf(t, 'busybox'))
  await makeDebianImage(t, terminal.dockerd, { image: DEBIAN_IMAGE, packages: ['opensc', 'python3-pykcs11'] })
  const [clone, folder] = [builtContext(), await temporaryFolder(t)]
  t.teardown(() => rm(clone, { recursive: true, force: true }))
  const type = (lines: string): Promise<string> => terminal.type(folder, lines)
  const write = (name: string, text: string) => writeFile(join(folder, name), text, { mode: 0o644 })
  const app = { image: DEBIAN_IMAGE, volumes: ['./signer.py:/signer.py:ro'] }
  await write('compose.yaml', JSON.stringify({ services: { app } }))
  await write('compose.override.yaml', firstBlock('docs/chaos/containers.md', 'yaml').replaceAll('../hsmlab', clone))
  await write('signer.py', SIGNER)
  await write('iam.json', firstBlock('docs/aws/iam.md', 'json').replace('111122223333', '000000000000'))
  const start = commandsUnder(PAGE, 'Use your own users, keys and policies').replace(
    '--wait',
    '--build --wait operator',
  )

  t.regex(await type(`${start.trim()} || true`), /keys\.yaml/, 'a missing file is named')
  await write('keys.yaml', 'user: []')
  t.regex(await type('docker compose up --build --wait operator || docker compose logs instance'), /keys\.yaml:1: /)
  await write('keys.yaml', firstBlock('docs/testing/fixtures.md', 'yaml'))
  await type('docker compose up --wait operator')

  const inApp = 'docker compose run --rm -T --no-deps --entrypoint'
  t.regex(await type(`${inApp} sh app -c '${PKCS11} --list-objects'`), /label: +signing/)
  t.regex(await type(`${inApp} sh app -c '${PKCS11} --list-mechanisms'`), /^ +AES-KEY-WRAP,/m, 'the switch applies')
  const aws = (keys: string, command: string): Promise<string> =>
    type(`export AWS_ENDPOINT_URL=http://127.0.0.1:4580
      ${keys} "${toolOf(t, 'aws')}" --region us-east-1 --endpoint-url "$AWS_ENDPOINT_URL" kms ${command} || true`)
  t.is((await aws(ALICE, 'list-keys')).match(/"KeyId"/g)?.length, 2)
  t.regex(await aws(ALICE, 'create-key'), /AccessDeniedException/)
  t.regex(await aws(ALICE.replace('alice-', 'wrong-'), 'list-keys'), /InvalidSignatureException/)

  const cli =
    'docker compose exec -T -e CLOUDHSM_ROLE=crypto-user -e CLOUDHSM_PIN=user1:password1 operator cloudhsm-cli'
  const restart = 'docker compose restart operator; docker compose up --wait --no-deps --no-recreate operator'
  await type(`${cli} key delete --filter attr.label=records; ${restart}`)
  t.notRegex(await type(`${cli} key list`), /"records"/, 'a restart of the operator hides no loss')

  const signed = await type(`timeout 120 ${inApp} python3 app /signer.py > signer.log 2>&1 &
    until grep -q signing signer.log; do kill -0 $!; sleep 0.2; done
    docker compose kill hsm-node-us-east-1a nats-us-east-1a
    wait $! || echo "exit $?"; cat signer.log`)
  t.regex(signed, /^exit 1$[^]*\[AWS rule failover; [^]*CKR_DEVICE_ERROR/m)
})
