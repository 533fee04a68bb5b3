import test from 'ava'
import { type Running, startInstance, up } from '../support/instance.ts'
import { history } from './calls.ts'
import { KINDS, recoversEachLog } from './crashes-setup.ts'

const idsIn = (text: string, pattern: RegExp): ReadonlyArray<string> => [...new Set(text.match(pattern))].sort()

test('after kill -9, every created resource has exactly one event, and every event has its resource', async (t) => {
  const home = await startInstance(t, { permanent: true, args: ['--empty'] })
  let instance: Running = home
  const before = (await Promise.all(KINDS.map(({ list }) => list(home.ready.endpoint)))).join()
  for (const callsBeforeKill of [20, 33, 47]) {
    const { endpoint } = instance.ready
    let calls = 0
    const makeUntilKilled = async ({ make }: (typeof KINDS)[number]): Promise<void> => {
      while (await make(endpoint).then(Boolean, () => false))
        if ((calls += 1) === callsBeforeKill) await instance.kill()
    }
    await Promise.all([...KINDS, ...KINDS, ...KINDS].map(makeUntilKilled))
    await instance.exited
    instance = await up(t, home, '--empty')
  }
  const records = await history(instance.ready.endpoint)
  for (const { event, id, list } of KINDS) {
    const events = records.filter(({ eventName }) => eventName === event)
    const created = idsIn(await list(instance.ready.endpoint), id).filter((each) => !before.includes(each))
    t.deepEqual(events.flatMap((record) => idsIn(JSON.stringify(record), id)).sort(), created, event)
  }
  t.is((await home.hsmlab('audit', 'verify')).status, 0)
})

test('missing events are recovered exactly once from the log of each service', async (t) =>
  recoversEachLog(t, await startInstance(t, { permanent: true, args: ['--empty'] }), ['--empty']))
