import { writeFile } from 'node:fs/promises'
import { basename } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { container, PROJECT, startContainers } from '../support/compose/composition.ts'
import { NODE_IMAGE } from '../support/compose/images.ts'
import { exportsOf, makeHome, startInstance } from '../support/instance.ts'
import { overNats, startNats, startOverNats } from '../support/nats.ts'
import { PROGRAMS_ON_PATH } from '../support/on-path.ts'
import type { Enter } from '../support/own-network.ts'
import { sectionOf } from '../support/page.ts'
import { filesUnder, read } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'

/**
 * The checks, by the first link text of their row in the manual. A script exits with 0 if the feature works. Otherwise it must print
 * `refusal`. `$RUNNING` selects the running instance, and `$FRESH` asks for a new instance in the same mode.
 */
const CHECKS: Readonly<Record<string, Readonly<{ script: string; refusal?: RegExp }>>> = {
  'AWS services': { script: './encrypt | grep CiphertextBlob' },
  'HSM clients': { script: 'cloudhsm-cli key generate-symmetric aes --label orders --key-length-bytes 32' },
  'Faults of zones and HSMs': {
    script: `hsmlab chaos kill-az us-east-1a; hsmlab chaos kill-az us-east-1b
      ./encrypt; fails cloudhsm-cli key generate-symmetric aes --label late --key-length-bytes 32 | grep -i avail; hsmlab chaos heal`,
  },
  'Faults of single calls': {
    script: `hsmlab chaos aws kms:Encrypt --error ThrottlingException; fails ./encrypt; hsmlab chaos heal
      hsmlab why | grep ThrottlingException`,
  },
  'The console': {
    script: `curl -fsS "$HSMLAB_API_URL" | grep '<title>hsmlab'
      curl -fsS -H "Authorization: Bearer $HSMLAB_API_TOKEN" "$HSMLAB_API_URL/v1/status" | grep clusterId`,
  },
  Scenarios: { script: 'hsmlab chaos run zone.yaml $RUNNING' },
  'Killing a service': { script: 'hsmlab chaos run service.yaml $RUNNING', refusal: /NATS|--nats/ },
  Incidents: {
    script: `hsmlab chaos run incidents --skip "$SKIPPED" --fail-on never $FRESH \${SERVER:--- ./encrypt} >table || cat table; grep "throttles.*lost" table`,
    refusal: /unknown option '--nats'/,
  },
  '`chaos explore`': {
    script: 'hsmlab chaos explore --only persistent $FRESH -- ./encrypt',
    refusal: /--nats|--docker/,
  },
  Profiles: {
    script: 'hsmlab run --profile $FRESH -- ./encrypt; grep kms:Encrypt hsmlab-reports/profile.json',
    refusal: /unknown option '--docker'/,
  },
  'The audit': { script: 'hsmlab audit key orders | grep generated; hsmlab audit verify; hsmlab replay --verify' },
  'Moving time forward': { script: 'hsmlab clock forward 2d; hsmlab clock | grep ahead' },
  'Saved states': {
    script: 'hsmlab save state; hsmlab run --from state -- cloudhsm-cli key list | grep orders',
    refusal: /volume|folder/,
  },
  'Resets between tests': {
    script: `hsmlab checkpoint; cloudhsm-cli key delete --filter attr.label=orders
      hsmlab reset --to-checkpoint; cloudhsm-cli key list | grep orders`,
    refusal: /one process/,
  },
}

const LOAD = 'load: [{ name: signers, kind: sign-p256 }]'
const FILES = {
  encrypt: `#!/bin/sh
exec curl -fsS --aws-sigv4 aws:amz:us-east-1:kms --user 000000000000:any -H 'X-Amz-Target: TrentService.Encrypt' \\
  -H 'Content-Type: application/x-amz-json-1.1' -d '{"KeyId":"alias/hsmlab","Plaintext":"eA=="}' "\${AWS_ENDPOINT_URL:?}/"`,
  request: '#!/bin/sh\nAWS_ENDPOINT_URL=http://127.0.0.1:$PORT exec ./encrypt',
  'zone.yaml': `{ name: zone, duration: 2s, ${LOAD}, timeline: [{ at: 0s, fault: pause-az, zone: zone-1, for: 1s }] }`,
  'service.yaml': `{ name: service, duration: 1s, ${LOAD}, timeline: [{ at: 0s, fault: restart-service, service: audit }] }`,
}

/** A server that passes its requests on to KMS. */
const RELAY = `net.createServer((a) => stream.pipeline(a, net.connect(4580, 'region'), a, () => {})).listen(80)`

const [HEAD = [], , ...ROWS] = (
  sectionOf(read('docs/operate/nats.md'), 'What works in which mode').match(/^\|.*/gm) ?? []
).map((line) =>
  line
    .split('|')
    .slice(1, -1)
    .map((cell) => cell.trim()),
)
const featureOf = ([first = '']: ReadonlyArray<string>): string => first

/** All incidents but `throttled`. */
const SKIPPED = filesUnder('chaos')
  .filter((path) => /^incident:/m.test(read(path)))
  .map((path) => basename(path, '.yaml'))
  .filter((name) => name !== 'throttled')
  .join()

const agreesWithTable = async (
  t: ExecutionContext,
  mode: string,
  variables: NodeJS.ProcessEnv,
  enter: Enter = (...line) => line,
): Promise<void> => {
  if (!hasTools(t, 'bash', 'curl')) return
  t.deepEqual(ROWS.map(featureOf), Object.keys(CHECKS))
  const { folder: cwd, file } = await makeHome(t)
  for (const [name, text] of Object.entries(FILES)) await writeFile(file(name), text, { mode: 0o755 })
  const env = { ...variables, SKIPPED, CLOUDHSM_ROLE: 'crypto-user', CLOUDHSM_PIN: 'user1:password1' }
  const disagreements: string[] = []
  for (const row of ROWS) {
    const { script = '', refusal } = CHECKS[featureOf(row)] ?? {}
    const lines = `${PROGRAMS_ON_PATH}; fails() { ! "$@"; }; cloudhsm-cli() { command $CLIENT_HOST cloudhsm-cli "$@"; }
      eval "$(hsmlab env)"\n${script}`
    const { status, text } = await run(...enter(toolOf(t, 'bash'), ['-eo', 'pipefail', '-c', lines]), { cwd, env })
    const seen = status === 0 ? 'yes' : refusal?.test(text) ? 'no' : 'broken'
    if (row[HEAD.indexOf(mode)]?.startsWith(seen) !== true) disagreements.push(`${featureOf(row)}: ${seen}. ${text}`)
  }
  t.deepEqual(disagreements, [])
}

test.serial('the table of modes is right for one process', async (t) => {
  const { env, data } = await startInstance(t, { permanent: true, args: ['--strict', '--allow-reset'] })
  await agreesWithTable(t, 'One process', { ...env, RUNNING: `--data ${data}` })
})

test.serial('the table of modes is right over NATS', async (t) => {
  const [instance, spare] = [await startOverNats(t, '--strict'), await startNats(t)]
  if (instance === undefined || spare === undefined) return
  await agreesWithTable(t, 'Over NATS', {
    ...instance.env,
    RUNNING: `--data ${instance.data}`,
    FRESH: overNats(spare).join(' '),
  })
})

test.serial('the table of modes is right under Compose', async (t) => {
  const containers = await startContainers(t, { HSMLAB_STRICT: 'true' })
  if (containers === undefined) return
  const { compose, dockerd, env } = containers
  await until(
    () => compose('ps', 'operator'),
    ({ text }) => text.includes('(healthy)'),
  )
  const labels = [`project=${PROJECT}`, 'service=app', 'oneoff=False'].map((each) => `-lcom.docker.compose.${each}`)
  const place = ['--name=app', `--network=${PROJECT}_programs`, '-p127.0.0.1::80', '--init', '--health-cmd=ls']
  await dockerd.docker('create', ...labels, ...place, NODE_IMAGE, 'node', '-e', RELAY)
  t.teardown(async () => void (await dockerd.docker('rm', '--force', 'app')))
  const { stdout } = await compose('exec', '-T', 'operator', 'hsmlab', 'env', '--remote', '127.0.0.1')
  await agreesWithTable(
    t,
    'Compose',
    {
      ...env,
      ...exportsOf(stdout.toString()),
      RUNNING: '--docker',
      FRESH: '--docker',
      SERVER: '--service app --request ./request',
      CLIENT_HOST: `docker exec -e CLOUDHSM_ROLE -e CLOUDHSM_PIN ${container('operator')}`,
    },
    dockerd.enter,
  )
})
