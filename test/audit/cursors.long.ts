import test from 'ava'
import { SEED } from '@hsmlab/ports/seed'
import { agreement, makeKey } from '../support/cluster.ts'
import { bin, startInstance } from '../support/instance.ts'
import { NODE } from '@hsmlab/ports/programs'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { type EventJson, eventsOf, parseEvents } from './event-ledger.ts'
import { compareInventory, killInventory } from './inventory-example.ts'

const KILLS = 50

test('consumers get each event once through random faults over NATS, although one is killed 50 times', async (t) => {
  const binary = requireTool(t, 'nats-server')
  if (binary === undefined) return
  process.env['HSMLAB_NATS_SERVER'] = binary
  const instance = await startInstance(t, { permanent: true, args: ['--nats', 'local'] })
  await makeKey(t, instance, 'before')
  const scenario = [
    'chaos',
    'run',
    'random',
    '--duration',
    '150s',
    '--seed',
    String(SEED),
    '--data',
    instance.data,
    '--yes',
  ]
  let isRunning = true
  const chaos = run(NODE, [bin('hsmlab'), ...scenario], { cwd: instance.folder, millisMax: 600_000 }).finally(
    () => (isRunning = false),
  )

  const [seen, errors] = [[] as EventJson[], new Set<string>()]
  const resume = async () => {
    const { stdout } = await instance.hsmlab('events', '--all', '--json', '--cursor-file', instance.file('cursor'))
    for (const line of parseEvents(stdout.toString())) {
      if ('error' in line) errors.add(JSON.stringify(line.error))
      else seen.push(line)
    }
  }
  const resumeRepeatedly = async (): Promise<void> => (isRunning ? resume().then(resumeRepeatedly) : undefined)
  const resuming = resumeRepeatedly()
  for (let kills = 0; kills < KILLS; kills += 1) await killInventory(t, instance, 2000)
  t.true(isRunning, 'The kills have outlasted the faults.')
  t.log(`The scenario has exited with ${(await chaos).status}`)
  await resuming
  await makeKey(t, instance, 'after')
  await agreement(instance, 3)
  t.log(`${await compareInventory(t, instance)} events in the inventory`)

  await instance.stop()
  await resume()
  const listed = await eventsOf(t, instance, '--all')
  const byLog = (events: ReadonlyArray<EventJson>) =>
    Object.groupBy(
      events.map(({ point, type, reference, by, data }) => JSON.stringify([point, type, reference, by, data])),
      (line) => line.split(':')[0] ?? '',
    )
  t.deepEqual(byLog(seen), byLog(listed))
  // A listing fails if a service is lost while its log is read.
  for (const error of errors) t.regex(error, /"ServiceAway"/)
  t.true(listed.filter(({ type }) => type === 'FaultInjected').length > 10)
  t.log(`${listed.length} events in all`)
})
