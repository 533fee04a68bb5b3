import { cp, readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import type { Report } from '@hsmlab/scenario'
import { withoutCounts } from '../own-program/incidents.ts'
import { makeDebianImage } from '../support/compose/debian-image.ts'
import { builtContext, DEBIAN_IMAGE, makeNodeImage, NODE_IMAGE, withStrictModes } from '../support/compose/images.ts'
import { commandsUnder, openTerminal } from '../support/compose/terminal.ts'
import { read, root } from '../support/repository.ts'
import { hasTools, toolOf } from '../support/tools.ts'

const EXAMPLE = 'examples/compose'
const PAGE = `${EXAMPLE}/README.md`

/** Prints the addresses of the HSMs, and the state and restart policy of each container. */
const STATE = String.raw`docker compose exec -T operator hsmlab status | grep -o '10\.0\.[0-9.]*' | sort
docker inspect --format '{{.Name}} {{.State.Status}} {{.HostConfig.RestartPolicy.Name}}' $(docker ps --all --quiet) | sort`

const SIGNING_CHECK =
  'services: { careless: { healthcheck: { test: "curl -f 127.0.0.1:8080", interval: 3s, retries: 99 } } }'

/** Sends a signal to a run as soon as it has replaced an HSM. */
const interrupted = (command: string, signal: string): string => `: > run.log
${command.replace('incidents', 'stale-addresses')} > run.log 2>&1 &
until grep -q 'replace-hsm' run.log; do kill -0 $!; sleep 0.2; done
kill -${signal} $!; wait $! || echo "exit $?"`

/** Opens a terminal in a copy of the example. */
const openExample = async (t: ExecutionContext) => {
  if (!hasTools(t, 'curl', 'pytest with PyKCS11')) return undefined
  const terminal = await openTerminal(t, { NODE_IMAGE, BASE_IMAGE: DEBIAN_IMAGE })
  if (terminal === undefined) return undefined
  await makeNodeImage(terminal.dockerd, toolOf(t, 'busybox'))
  await makeDebianImage(t, terminal.dockerd, { image: DEBIAN_IMAGE, packages: ['python3-pykcs11', 'curl'] })
  const clone = builtContext()
  t.teardown(() => rm(clone, { recursive: true, force: true }))
  const folder = join(clone, EXAMPLE)
  await cp(join(root, EXAMPLE), folder, { recursive: true })
  withStrictModes(folder)

  const type = (...lines: ReadonlyArray<string>): Promise<string> => terminal.type(folder, lines.join('\n'))
  return { terminal, folder, type }
}

test('in examples/compose, the signer outlasts lost zones, and the incidents give the same tables as without Docker', async (t) => {
  const example = await openExample(t)
  if (example === undefined) return
  const { terminal, folder, type } = example
  const first = commandsUnder(PAGE, 'An application that signs while zones fail')
  const text = await type(first.replace(/^docker compose down.*/m, ''))
  t.regex(text, /[\da-f]{128}\n/, 'curl gets a signature')
  const report = JSON.parse(await readFile(join(folder, 'hsmlab-reports/zones.json'), 'utf8')) as Report
  t.is(report.verdict, 'passed')
  t.regex(text, /kill-az us-east-1a[^]*pause-az us-east-1b[^]*cut us-east-1c[^]*kill-service nats-us-east-1a/)

  const [up = '', careless = '', careful = '', down = ''] = commandsUnder(PAGE, 'A careless and a careful image').split(
    '\n',
  )
  await type(`echo '${SIGNING_CHECK}' > compose.override.yaml`, up)
  t.regex(await type(`${careless} 2>&1 || echo "exit $?"`), /during its health check[^]*exit [1-9]/)
  await type('rm compose.override.yaml', up)
  const before = await type(STATE)
  t.regex(await type(interrupted(careless, 'INT')), /exit 130/)
  t.is(await type(STATE), before)
  await type(interrupted(careless, 'KILL'))
  t.not(await type(STATE), before)

  const red = await type(`${careless} || echo "exit $?"`)
  t.regex(red, /before a run that did not finish[^]*cannot read the container's files[^]*exit 1\n/)
  const [table = 'no table'] = /^Incident {2}[^]*?\n(?=\n)/m.exec(red) ?? []
  t.true(withoutCounts(read('docs/chaos/incidents.md')).includes(withoutCounts(table)), red)
  t.regex(await type(careful), /10 incidents: 9 survived, 0 failed, 1 not hit/)
  t.regex(await readFile(join(folder, 'hsmlab-reports/incidents.json'), 'utf8'), /kill-az us-east-1/)
  t.is(await type(STATE), before)
  t.regex(await type('docker compose exec -T operator hsmlab audit verify', down), /complete and unaltered/)
  t.is(await terminal.proxied(), '')
})

test('the container of examples/compose works again after random faults', async (t) => {
  const example = await openExample(t)
  if (example === undefined) return
  await example.type(`sed '/^timeline:/,$d' zones.yaml > signer.yaml`)
  const random = 'random --scenario signer.yaml --seed 2'
  const commands = commandsUnder(PAGE, 'An application that signs while zones fail')
  const text = await example.type(commands.replace('zones.yaml', () => random))
  t.regex(text, /random: PASSED[^]*Assertion passed: every client and service works/)
})
