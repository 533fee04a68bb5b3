import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { makeDebianImage } from '../support/compose/debian-image.ts'
import { builtContext, DEBIAN_IMAGE, makeNodeImage, NODE_IMAGE } from '../support/compose/images.ts'
import { openTerminal } from '../support/compose/terminal.ts'
import { root } from '../support/repository.ts'
import { hasTools, toolOf } from '../support/tools.ts'

/**
 * `.hsmlab-compose` of the composition of release 0.2.0, after `docker compose down`. pkcs11-tool has made an EC key pair with the
 * id 01, whose public key is in `public.der`. KMS has encrypted the word `before` to `blob`, under the key `alias/before`.
 */
const FOLDER = join(root, 'test/released/compose-0.2.0.tar.gz')

const UPGRADE = `tar -xzf '${FOLDER}' --numeric-owner
printf 'HSMLAB_COMPOSE_DATA=%s\\nHSMLAB_UID=1000\\nHSMLAB_GID=1000\\n' "$PWD/.hsmlab-compose" > .env
docker compose up --build --detach
docker compose up --wait`

const USE = `eval "$(hsmlab env --data .hsmlab-compose)"
hsmlab status --data .hsmlab-compose
echo message > message
pkcs11-tool --module "$HSMLAB_PKCS11_MODULE" --login --pin user1:password1 --id 01 --sign --mechanism ECDSA-SHA256 \\
  --signature-format openssl --input-file message --output-file signature
openssl dgst -sha256 -keyform DER -verify public.der -signature signature message
"$aws" --endpoint-url http://127.0.0.1:4580 kms decrypt --ciphertext-blob fileb://blob --query Plaintext --output text | base64 -d`

test('a Compose data folder of an earlier release still works after docker compose up --build', async (t) => {
  if (!hasTools(t, 'aws', 'pkcs11-tool', 'openssl')) return
  const terminal = await openTerminal(t, { NODE_IMAGE, aws: toolOf(t, 'aws') })
  if (terminal === undefined) return
  await makeNodeImage(terminal.dockerd, toolOf(t, 'busybox'))
  await makeDebianImage(t, terminal.dockerd, { image: DEBIAN_IMAGE, packages: ['opensc'] })
  const clone = builtContext()
  t.teardown(() => rm(clone, { recursive: true, force: true }))
  const type = (lines: string): Promise<string> => terminal.type(clone, lines)

  await type(UPGRADE)
  t.regex(await type(USE), /All HSMs hold the same keys[^]*Verified OK\nbefore$/)
  await type(`docker compose build --build-arg BASE_IMAGE=${DEBIAN_IMAGE} application`)
  t.regex(await type('docker compose run --rm application'), /Key pair generated/)

  await type('docker compose down && scripts/make-nats-credentials && docker compose up --wait')
  t.regex(await type(USE), /Verified OK\nbefore$/)
  await type(
    'docker compose down && hsmlab replay --verify --data .hsmlab-compose && hsmlab audit verify --data .hsmlab-compose',
  )
})
