import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { HsmNodeHandle } from '@hsmlab/operator-api'
import { virtualClock } from '@hsmlab/ports/memory'
import { endEarlierFaults } from '../src/index.ts'

test('a new operator ends the faults of the previous one in each service, and keeps its own', async (t) => {
  const clock = virtualClock()
  const calls: string[] = []
  let isAway = true
  const note = (text: string) => E.right(calls.push(text))
  const node = (availabilityZone: string) =>
    ({
      availabilityZone,
      setFaults: async () => E.right({}),
      describe: async () => E.right({ hsms: [{ hsmId: 'running HSM' }] }),
      restart: async () => note(availabilityZone),
      restartHsm: async ({ hsmId }: { hsmId: string }) => note(hsmId),
    }) as unknown as HsmNodeHandle
  const setFaults = async () => (isAway ? E.left({ code: 'ServiceAway', message: '' }) : note('region'))
  const killed = () => ({ zones: new Set(['killed zone']), hsms: new Set(['killed HSM']) }) as never
  const hsms = ['HSM', 'killed HSM', 'running HSM'].map((hsmId) => ({
    hsmId,
    availabilityZone: 'zone',
    state: 'DEGRADED',
  }))
  endEarlierFaults(
    clock,
    {
      hsmNodes: [node('zone'), node('killed zone')],
      controller: { clusters: async () => E.right({ clusters: [{ hsms }] }) } as never,
      services: [{ name: 'region', setFaults }],
    },
    { state: () => ({ faults: [], hsms: [] }), killed },
  )
  await clock.advance(5000)
  isAway = false
  await clock.advance(60_000)
  t.deepEqual(calls, ['zone', 'HSM', 'region'])
})
