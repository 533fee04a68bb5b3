import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { hsmsOf, makeKey, succeeds } from '../support/cluster.ts'
import { startInstance, up } from '../support/instance.ts'
import { followText } from '../support/page.ts'
import { read } from '../support/repository.ts'
import { withTerminal } from '../support/terminal.ts'
import { compareWithClients, outage, recovery } from './client-ledger.ts'
import { compareWithLedger, eventsOf, startFollower } from './event-ledger.ts'

test.serial('events, --follow and replay --at agree with a ledger through faults, and print no secret', async (t) => {
  await compareWithLedger(t, await startInstance(t), [
    'kill-az ZONE',
    'clock-skew ZONE --millis -3600000',
    'restart-hsm HSM',
  ])
})

test.serial('replay and the audit agree with real clients through an outage and a recovery', async (t) => {
  await compareWithClients(t, await startInstance(t, { args: ['--no-key-availability-check'] }), [outage, recovery])
})

test.serial('a follower continues through resets and a kill of the instance, and ends at Ctrl-C', async (t) => {
  const instance = await startInstance(t, { permanent: true, args: ['--allow-reset'] })
  await makeKey(t, instance, 'before')
  await succeeds(t, instance, 'checkpoint')
  const { child, events, waitFor } = await startFollower(t, instance, '--type', 'KeyGenerated')
  for (const label of ['first', 'second']) {
    await makeKey(t, instance, label)
    await waitFor('output', label)
    await succeeds(t, instance, 'reset', '--to-checkpoint')
  }
  await waitFor('notes', 'The instance was reset')
  await instance.kill()
  await waitFor('notes', 'The instance is unreachable')
  await up(t, instance)
  await makeKey(t, instance, 'after')
  await waitFor('output', 'after')
  t.deepEqual(
    events().map(({ keys }) => keys[0]?.names[0]),
    ['before', 'first', 'second', 'after'],
  )
  child.kill('SIGINT')
  t.deepEqual(await once(child, 'exit'), [0, null])
})

test.serial('the guide finds the first HSM of a key, its arrival in a lost zone, and its last users', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const pages = read('docs/audit/replay.md') + read('docs/audit/follow.md')
  await followText(t, instance, 'replay', withTerminal(pages, 'events'), {
    tools: ['jq', 'script'],
    varying: /2027\S+|^09:\S+|us-east-1a/g,
    checks: `$ TZ=EAST-2 hsmlab replay --at "$(TZ=EAST-2 date +%FT%T)"
At … (UTC), local time …+02:00
This time is … in the future.…
$ TZ=America/St_Johns hsmlab audit inventory --at 2020-01-01
At 2020-01-01T00:00:00.000000Z (UTC), local time 2019-12-31T20:30:00-03:30
$ (set -o pipefail; hsmlab events --all | head -n 1)`,
  })
  const lastOfEachLog = new Map((await eventsOf(t, instance, '--all')).map((event) => [event.log, event]))
  for (const { point, reference } of lastOfEachLog.values()) {
    await succeeds(t, instance, 'replay', '--diff', point, reference ?? point)
    t.is((await instance.hsmlab('audit', 'prove', point)).status, reference === undefined ? 1 : 0, point)
  }
  const { hsmId = '', availabilityZone = '' } = (await hsmsOf(instance))[0] ?? {}
  const rows = [...read('docs/appendix/events.md').matchAll(/^\| \[`.*?\|.*?\| `(\S+)` +\|/gm)]
  t.is(rows.length, 13)
  for (const [, folder = ''] of rows)
    t.true(existsSync(join(instance.data, folder.replace('ZONE', availabilityZone).replace('HSM', hsmId))), folder)
})
