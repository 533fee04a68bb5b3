import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { Clock } from '@hsmlab/ports'
import { seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { SEED } from '@hsmlab/ports/seed'
import { type Observer, startMonitor } from '../../src/diagnosis/monitor.ts'
import { memoryJournal } from '../../src/journal/journal.ts'
import { outageRecorder } from '../../src/journal/outage-recorder.ts'

const NAMES = ['audit-sink', 'client-proxy', 'controller', 'region']
type Harm = 'killed' | 'paused' | 'frozen'

/** A frozen service answers its waiting calls when it continues, as a paused container does. */
const start = (isOneProcess = false) => {
  const clock = virtualClock()
  const harms = new Map<string, Harm>()
  const thaws: Array<() => void> = []
  const counts = { requests: 0, observed: 0, skippedMicros: 0 }
  const observers = NAMES.map((name): Observer => ({
    name,
    kind: name,
    link: () => (harms.get(name) === 'killed' ? 'closed' : 'open'),
    observe: async () => {
      counts.observed += 1
      while (harms.get(name) === 'frozen') await new Promise<void>((resolve) => thaws.push(resolve))
      return E.right({ isPaused: harms.get(name) === 'paused', probes: [], expectedHsms: [] })
    },
  }))
  const skipping: Clock = { ...clock, wallMicros: () => clock.wallMicros() + counts.skippedMicros }
  const journal = memoryJournal(skipping)
  const requestCount = () => counts.requests
  const monitor = startMonitor({
    clock: skipping,
    observers: () => observers,
    faults: () => [],
    isOneProcess,
    journal,
    requestCount,
  })
  const restore = (name: string) => {
    harms.delete(name)
    for (const thaw of thaws.splice(0)) thaw()
  }
  const during = async (name: string, harm: Harm, millis: number) => {
    const fromMicros = clock.wallMicros()
    harms.set(name, harm)
    await clock.advance(millis)
    restore(name)
    return { name, fromMicros, toMicros: clock.wallMicros() }
  }
  const outages = () =>
    journal
      .history()
      .outages.flatMap(({ components, sinceMicros, toMicros, end }) =>
        end === 'changed' ? [] : { name: components.join(), fromMicros: sinceMicros, toMicros },
      )
  return { clock, harms, counts, journal, monitor, restore, during, outages }
}

test('each outage is recorded within five seconds of its times, and no other, whether or not somebody watches', async (t) => {
  const random = seededRandom(SEED)
  const draw = (end: number) => new DataView(random.bytes(4).buffer).getUint16(0) % end
  for (const isWatched of [false, true]) {
    const { clock, monitor, during, outages } = start()
    const watch = (): unknown => clock.after(100, () => [monitor.follow(), watch()])
    if (isWatched) watch()
    const done = []
    for (let count = 0; count < 10; count += 1) {
      await clock.advance(4000 + draw(4000))
      done.push(await during(NAMES[draw(NAMES.length)]!, (['killed', 'paused', 'frozen'] as const)[draw(3)]!, 10_000))
    }
    await clock.advance(5000)
    t.deepEqual(
      outages().map(({ name }) => name),
      done.map(({ name }) => name),
    )
    for (const [index, { fromMicros, toMicros }] of outages().entries()) {
      const errors = [fromMicros - done[index]!.fromMicros, toMicros! - done[index]!.toMicros]
      t.true(
        errors.every((error) => Math.abs(error) < 5e6),
        errors.join(),
      )
    }
  }
})

test('a timeout in one round is no outage, and a closed link is one at once', async (t) => {
  const { clock, during, outages } = start()
  await clock.advance(1990)
  await during('region', 'frozen', 2100)
  await clock.advance(9900)
  t.deepEqual(outages(), [])
  await during('region', 'killed', 100)
  await clock.advance(5000)
  t.like(outages(), [{ name: 'region' }])
})

test('a service that is killed during a slow round has no outage before its kill', async (t) => {
  const { clock, harms, during, outages } = start()
  harms.set('controller', 'frozen')
  await clock.advance(3000)
  const { fromMicros } = await during('region', 'killed', 5000)
  t.true(outages().find(({ name }) => name === 'region')!.fromMicros >= fromMicros)
})

test('the outage of a killed service ends as soon as its link is open again', async (t) => {
  const { clock, during, outages } = start()
  const { toMicros } = await during('region', 'killed', 4100)
  await clock.advance(5000)
  t.true(outages()[0]!.toMicros! - toMicros <= 250_000)
})

test('an outage has the affected calls, and follows them when another outage ends', async (t) => {
  const { clock, harms, journal, restore } = start()
  for (const name of ['region', 'audit-sink']) {
    harms.set(name, 'killed')
    await clock.advance(10_000)
  }
  const failing = () =>
    journal
      .history()
      .openOutages.at(-1)
      ?.affected.map(({ name, verdict }) => `${name} ${verdict}`)
  t.deepEqual(failing(), ['useStandardKeys no', 'manageClusters no'])
  restore('region')
  await clock.advance(10_000)
  t.deepEqual(failing(), [])
})

test('an outage does not end while its component cannot be observed', async (t) => {
  const { clock, harms, outages } = start()
  harms.set('region', 'paused')
  await clock.advance(10_000)
  for (const name of NAMES) harms.set(name, 'frozen')
  await clock.advance(10_000)
  t.like(outages(), [{ name: 'region', toMicros: undefined }, { name: 'operator' }])
})

for (const [down, up] of [
  [2000, 2000],
  [10_000, 10_000],
  [60_000, 60_000],
]) {
  test(`a link that flaps every ${down} ms stops adding records, and its end is recorded`, async (t) => {
    const { clock, journal, during, outages } = start()
    const flap = async (times: number) => {
      for (let count = 0; count < times; count += 1)
        await during('region', 'killed', down!).then(() => clock.advance(up!))
    }
    await flap(15)
    const count = journal.count()
    await flap(15)
    t.is(journal.count(), count)
    t.true(count <= 25 && journal.history().openOutages[0]?.isIntermittent)
    const endMicros = clock.wallMicros() - up! * 1000
    await clock.advance(80_000)
    t.true(Math.abs(outages().at(-1)!.toMicros! - endMicros) < 5e6)
  })
}

test('an outage whose cause keeps changing stops adding records, and a call still gets its present cause', async (t) => {
  const { clock, harms, journal, monitor } = start()
  for (let count = 0; count < 30; count += 1) {
    harms.set('region', count % 2 === 0 ? 'killed' : 'paused')
    await clock.advance(6000)
  }
  t.is(journal.count(), 8)
  harms.set('region', 'killed')
  await clock.advance(6000)
  t.deepEqual(
    monitor.causesAt(clock.wallMicros()).map(({ text }) => text),
    ['region is down.'],
  )
})

test('short outages that follow injected faults are all recorded', async (t) => {
  const { clock, monitor, during, outages } = start()
  for (let count = 0; count < 10; count += 1) {
    monitor.noteFault({ fault: 'kill-service', service: 'region' })
    await during('region', 'killed', 1000)
    await clock.advance(2000)
  }
  t.is(outages().length, 10)
})

test('a stall of the operator is not observed, and the links that it has broken are no outage', async (t) => {
  const { clock, counts, journal, during, outages } = start()
  await clock.advance(3000)
  counts.skippedMicros = 20e6
  await during('region', 'killed', 1500)
  await clock.advance(10_000)
  t.deepEqual(outages(), [])
  t.deepEqual(
    journal.history().unobserved.map(({ fromMicros, toMicros }) => toMicros - fromMicros),
    [22e6],
  )
})

test("a change of the machine's clock is recorded once, with all times that occur twice", async (t) => {
  const { clock, counts, journal } = start(true)
  await clock.advance(3000)
  t.is(journal.history().clockChanges, undefined)
  const changedMicros = clock.wallMicros()
  counts.skippedMicros = -20e6
  await clock.advance(10_000)
  t.deepEqual(journal.history().clockChanges, [{ fromMicros: changedMicros + 1e6, toMicros: changedMicros - 21e6 }])
})

test('in one process, a request is followed by a round, and an idle instance runs none', async (t) => {
  const { clock, harms, counts, journal, outages } = start(true)
  await clock.advance(10_000)
  counts.observed = 0
  await clock.advance(60_000)
  t.deepEqual([counts.observed, journal.count()], [0, 0])
  counts.requests += 1
  harms.set('region', 'paused')
  await clock.advance(2000)
  t.like(outages(), [{ name: 'region' }])
})

test('a suspect that joins a cause begins no second outage', (t) => {
  const journal = memoryJournal(virtualClock())
  const { noteRound } = outageRecorder(journal)
  const services = [{ name: 'region', state: 'impaired', sinceMicros: 0 }] as const
  for (const [second, suspects] of [[], [], ['nats'], ['nats'], []].entries()) {
    const causes = [{ components: ['region', ...suspects], summary: 'cut off', text: 'Cut off.' }]
    const diagnosis = { causes, services, capabilities: [], natsServers: [], hsms: [] }
    noteRound({ startMicros: second * 1e6, endMicros: second * 1e6, diagnosis })
  }
  t.is(journal.count(), 1)
})
