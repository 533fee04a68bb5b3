import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { answeringProbes, prober } from '@hsmlab/faults'
import type { Refusal } from '@hsmlab/operator-api'
import { sleep, subject } from '@hsmlab/ports'
import { memoryBus, virtualClock } from '@hsmlab/ports/memory'
import { withCompositionHints } from '../../src/diagnosis/container-hints.ts'
import { explainRefusals } from '../../src/diagnosis/explain-refusals.ts'
import { type Observer, startMonitor } from '../../src/diagnosis/monitor.ts'

const start = (isOneProcess = false) => {
  const clock = virtualClock()
  const [paused, hanging, asked] = [new Set<string>(), new Set<string>(), new Array<string>()]
  const ended = new Set<string>()
  const observers = ['audit-sink', 'client-proxy', 'hsm-node-a'].map((name): Observer => ({
    name,
    kind: name,
    link: () => (ended.has(name) ? 'closed' : 'open'),
    observe: async () => {
      asked.push(name)
      return hanging.has(name)
        ? new Promise<never>(() => undefined)
        : E.right({ isPaused: paused.has(name), probes: [] })
    },
  }))
  return {
    clock,
    paused,
    hanging,
    asked,
    ended,
    monitor: startMonitor({ clock, observers: () => observers, faults: () => [], isOneProcess }),
  }
}

test('in one process without faults, the monitor asks no service', async (t) => {
  const { clock, asked } = start(true)
  await clock.advance(10_000)
  t.deepEqual(asked, [])
})

test('a slow round does not replace the result of a later one', async (t) => {
  const { clock, hanging, monitor } = start(true)
  hanging.add('audit-sink')
  const slow = monitor.diagnose()
  hanging.clear()
  await monitor.diagnose()
  await clock.advance(2000)
  t.deepEqual((await slow).causes, [])
})

test('a refusal gets only the outages of its time that concern it, also after they have ended', async (t) => {
  const { clock, paused, monitor } = start()
  const refusals: Refusal[] = []
  const refuse = async (component?: Refusal['component'], client: Refusal['client'] = 'PKCS#11') => {
    await clock.advance(5000)
    refusals.push({
      atMicros: clock.wallMicros(),
      count: 1,
      client,
      call: 'C_Sign',
      code: 'X',
      cause: 'The controller does not answer the HSM or the audit-sink. See: hsmlab status',
      ...(component && { component }),
    })
    await clock.advance(5000)
  }
  await refuse('hsm')
  paused.add('audit-sink').add('hsm-node-a')
  await refuse('hsm')
  await refuse()
  await refuse('controller')
  await refuse('audit-sink', 'AWS')
  paused.clear()
  await refuse('hsm')
  const explained = await explainRefusals(
    withCompositionHints(monitor, {}),
    { refusals, silent: [] },
    clock.wallMicros(),
  )
  t.deepEqual(
    explained.refusals.map(({ outages }) => outages),
    [undefined, ['hsm-node-a is paused.'], undefined, undefined, ['audit-sink is paused.'], undefined],
  )
})

test('a service that ends during a round is down, although it has answered', async (t) => {
  const { clock, hanging, ended, monitor } = start(true)
  hanging.add('client-proxy')
  const round = monitor.diagnose()
  await clock.advance(500)
  ended.add('audit-sink')
  await clock.advance(1500)
  t.like((await round).services[0], { name: 'audit-sink', state: 'down' })
})

const AT = subject('some.subject')

test('a probe is answered without the handler of its subject', async (t) => {
  const clock = virtualClock()
  const { bus } = answeringProbes({ bus: memoryBus({ clock }) })
  const isAnswered = prober(clock, bus, true)
  t.false(await isAnswered(AT))
  bus.serve(AT, async () => t.fail())
  t.true(await isAnswered(AT))
})

test('a slow responder counts as answering, until its answers stop', async (t) => {
  const clock = virtualClock()
  const bus = memoryBus({ clock })
  const stop = bus.serve(AT, (message) => sleep(clock, 1500).then(() => message))
  const isAnswered = prober(clock, bus, false)
  const probe = async () => (await Promise.all([isAnswered(AT), clock.advance(2000)]))[0]
  await probe()
  t.true(await probe())
  stop()
  await probe()
  t.false(await probe())
})
