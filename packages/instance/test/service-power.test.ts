import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { type FaultState, serviceAway } from '@hsmlab/operator-api'
import { memoryLogger } from '@hsmlab/ports/memory'
import { servicePower } from '../src/runtime/service-power.ts'
import { switchedApis } from '../src/runtime/switched-apis.ts'

const away = serviceAway('audit-sink')
const SLOW: FaultState = { faults: [{ fault: 'disk-slow', place: 'audit', millis: 5 }], hsms: [] }
const namesIn = ({ faults }: FaultState) => faults.map(({ fault }) => fault).join()

const scene = () => {
  const steps: string[] = []
  let isRunning = true
  const service = { setFaults: (state: FaultState) => void steps.push(`faults ${namesIn(state)}`) }
  const { handle, close } = servicePower({
    place: 'audit',
    logger: memoryLogger(),
    away,
    running: () => (isRunning ? service : undefined),
    kill: async () => {
      steps.push('kill')
      isRunning = false
    },
    start: async (state) => {
      steps.push(`start ${namesIn(state)}`)
      isRunning = true
      return E.right(undefined)
    },
  })
  return { steps, handle, power: handle.power!, close }
}

test('a service loses its disk and its bus before it closes, once', async (t) => {
  const { steps, power } = scene()
  await Promise.all([power.kill(), power.kill()])
  t.deepEqual(steps, ['faults disk-error,cut', 'kill'])
})

test('a service starts with the faults that began while it was killed', async (t) => {
  const { steps, handle, power } = scene()
  await power.kill()
  await handle.setFaults?.(SLOW)
  await power.start()
  t.deepEqual(steps.slice(2), ['start disk-slow', 'faults disk-slow'])
})

test('no service starts after its instance has begun to close', async (t) => {
  const { steps, power, close } = scene()
  await power.kill()
  await close()
  t.deepEqual(await power.start(), E.left(away))
  t.is(steps.at(-1), 'kill')
})

test('a kill ends the calls in progress, and later calls reach the next run', async (t) => {
  const apisOf = (calls: () => Promise<unknown>) => ({ proxies: [{ title: 'client-proxy', calls }] }) as never
  const { apis, switchTo } = switchedApis(
    apisOf(() => new Promise(() => undefined)),
    away,
  )
  const proxy = apis.proxies![0]!
  const waiting = proxy.calls()
  switchTo()
  t.deepEqual([await waiting, await proxy.calls()], [E.left(away), E.left(away)])
  switchTo(apisOf(async () => E.right({ calls: [] })))
  t.deepEqual([proxy.title, await proxy.calls()], ['client-proxy', E.right({ calls: [] })])
})
