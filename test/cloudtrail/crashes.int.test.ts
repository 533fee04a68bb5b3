import test from 'ava'
import { type Running, startProduct, up } from '../support/product.ts'
import { history } from './calls.ts'
import { KINDS, recoversEachLog } from './crashes-setup.ts'

const idsIn = (text: string, pattern: RegExp): ReadonlyArray<string> => [...new Set(text.match(pattern))].sort()

test('after kill -9, every created resource has exactly one event, and every event has its resource', async (t) => {
  const home = await startProduct(t, '--empty')
  let product: Running = home
  const before = (await Promise.all(KINDS.map(({ list }) => list(home.ready.endpoint)))).join()
  for (const callsBeforeKill of [20, 33, 47]) {
    const { endpoint } = product.ready
    let calls = 0
    const makeUntilKilled = async ({ make }: (typeof KINDS)[number]): Promise<void> => {
      while (await make(endpoint).then(Boolean, () => false)) if ((calls += 1) === callsBeforeKill) await product.kill()
    }
    await Promise.all([...KINDS, ...KINDS, ...KINDS].map(makeUntilKilled))
    await product.exited
    product = await up(t, home, '--empty')
  }
  const records = await history(product.ready.endpoint)
  for (const { event, id, list } of KINDS) {
    const events = records.filter(({ eventName }) => eventName === event)
    const made = idsIn(await list(product.ready.endpoint), id).filter((each) => !before.includes(each))
    t.deepEqual(events.flatMap((record) => idsIn(JSON.stringify(record), id)).sort(), made, event)
  }
  t.is((await home.hsmlab('audit', 'verify')).status, 0)
})

test('missing events are recovered exactly once from the log of each service', async (t) =>
  recoversEachLog(t, await startProduct(t, '--empty'), ['--empty']))
