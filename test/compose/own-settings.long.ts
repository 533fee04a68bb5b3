import { mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { temporaryFolder } from '../support/ci/machine.ts'
import { makeDebianImage } from '../support/compose/debian-image.ts'
import { builtContext, DEBIAN_IMAGE, makeNodeImage, NODE_IMAGE } from '../support/compose/images.ts'
import { openTerminal } from '../support/compose/terminal.ts'
import { read, root } from '../support/repository.ts'
import { hasTools, toolOf } from '../support/tools.ts'

/** A service with the settings and mounts of a real account gets the guide's override file. The daemon's network has no way out. */

const PAGE = read('docs/chaos/containers.md')
const [OVERRIDE = '', WITHOUT_MOUNTS = ''] = PAGE.matchAll(/^```yaml\n(.*?)^```/gms).map(([, block]) => block)
const LINK = /Add the line `(.*?)`/.exec(PAGE)?.[1] ?? 'false'

const ELSEWHERE = 'http://127.0.0.1:9'
const OF_IMAGE = {
  AWS_PROFILE: 'production',
  AWS_ENDPOINT_URL_KMS: ELSEWHERE,
  AWS_USE_FIPS_ENDPOINT: 'true',
  AWS_SESSION_TOKEN: 'session',
  AWS_EC2_METADATA_DISABLED: 'true',
}
const PROFILE = `aws_access_key_id = 111111111111
aws_secret_access_key = own
endpoint_url = ${ELSEWHERE}
use_dualstack_endpoint = true
ignore_configured_endpoint_urls = true
`
const REAL_CA = "the real cluster's CA\n"

/** Each client prints the ARN of a new key, which shows the account of its access keys. */
const FILES = {
  'aws/config': `[default]\n${PROFILE}[profile production]\n${PROFILE}`,
  'own.env': 'AWS_DEFAULT_PROFILE=production\nAWS_CREDENTIAL_EXPIRATION=2020-01-01T00:00:00Z\n',
  'customerCA.crt': REAL_CA,
  'app/clients.sh': `/node --no-warnings -e 'new (require("@aws-sdk/client-kms").KMS)().createKey({}).then((key) => console.log(key.KeyMetadata.Arn))'
    /python/bin/python3 -c 'import boto3; print(boto3.client("kms").create_key()["KeyMetadata"]["Arn"])'
    /python/bin/python3 /python/bin/aws --endpoint-url "\${AWS_ENDPOINT_URL:?}" kms create-key --query KeyMetadata.Arn
    aws --endpoint-url "\${AWS_ENDPOINT_URL:?}" kms create-key --query KeyMetadata.Arn`,
  'app/start.sh': `set -e
    [ -z "$WRITES_CA" ] || echo "$HSM_CA" > /opt/cloudhsm/etc/customerCA.crt
    /opt/cloudhsm/bin/configure-cli --cluster-id "$HSM_CLUSTER_ID"
    /opt/cloudhsm/bin/cloudhsm-cli user list`,
}

const allReachHsmlab = (t: ExecutionContext, output: string): void =>
  void t.is(output.match(/arn:aws:kms:us-east-1:000000000000:key/g)?.length, 4, output)

test("a container's own AWS settings lead no client away from hsmlab, and its mounted CA stays unchanged", async (t) => {
  if (!hasTools(t, 'botocore', 'aws of Debian')) return
  const terminal = await openTerminal(t, { NODE_IMAGE })
  if (terminal === undefined) return
  await makeNodeImage(terminal.dockerd, toolOf(t, 'busybox'))
  // The container runs this machine's Node, which needs libatomic.
  const packages = ['awscli', 'libatomic1']
  await makeDebianImage(t, terminal.dockerd, { image: DEBIAN_IMAGE, packages, variables: OF_IMAGE })
  const [clone, folder] = [builtContext(), await temporaryFolder(t)]
  t.teardown(() => rm(clone, { recursive: true, force: true }))
  const type = (lines: string): Promise<string> => terminal.type(folder, lines)
  const write = async (name: string, text: string): Promise<void> => {
    await mkdir(dirname(join(folder, name)), { recursive: true })
    await writeFile(join(folder, name), text.replaceAll('../hsmlab', clone))
  }
  const programs = [
    `${folder}/app:/app:ro`,
    `${process.execPath}:/node:ro`,
    `${join(root, 'node_modules')}:/node_modules:ro`,
    `${join(toolOf(t, 'botocore'), '../..')}:/python:ro`,
  ]
  const volumes = [...programs, './aws:/root/.aws:ro', './customerCA.crt:/opt/cloudhsm/etc/customerCA.crt']
  for (const [name, text] of Object.entries(FILES)) await write(name, text)
  await write(
    'compose.yaml',
    JSON.stringify({ services: { app: { image: DEBIAN_IMAGE, env_file: 'own.env', volumes } } }),
  )
  await write('compose.override.yaml', OVERRIDE)

  await write(
    'clients.sh',
    `docker run --hsmlab -v ${programs.join(' -v ')} ${DEBIAN_IMAGE} sh /app/clients.sh > output 2>&1`,
  )
  await write(
    'clients.yaml',
    'name: clients\nduration: 1s\nassertions: [audit: complete]\ntimeline:\n  - { at: 0s, do: run, command: sh clients.sh, timeout: 300s }\n',
  )
  allReachHsmlab(t, await type('hsmlab chaos run clients.yaml || true; cat output'))

  await type('docker compose up --build --wait operator')
  const start = 'docker compose run --rm -T --no-deps'
  for (const shell of ['', 'AWS_PROFILE=production', 'AWS_DEFAULT_PROFILE=production'])
    allReachHsmlab(t, await type(`${shell} ${start} --entrypoint sh app /app/clients.sh`))

  t.regex(await type(`! ${start} -e WRITES_CA=yes app`), /customerCA.crt is a writable mount/)
  t.regex(await type(`! ${start} --entrypoint sh app -c '${LINK}'`), /File exists/)
  const list = `${WITHOUT_MOUNTS}  - ./app:/app:ro`.replaceAll(/^/gm, '    ')
  await write('compose.override.yaml', OVERRIDE + list)
  t.regex(await type(`${start} -e WRITES_CA=yes app`), /"user1"/)
  await write('compose.override.yaml', OVERRIDE.replace('/prepare', `$&\n        ${LINK}`) + list)
  t.regex(await type(`${start} app`), /"user1"/)
  t.is(await readFile(join(folder, 'customerCA.crt'), 'utf8'), REAL_CA)
  t.is(await terminal.proxied(), '')
})
