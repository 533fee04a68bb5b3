import assert from 'node:assert/strict'
import { CLIENT_ZONE, CONTROL_ZONE, ZONES } from '../../src/cluster/places.ts'
import { STEADY_PAIR } from '../../src/history/steps.ts'
import type { Regression } from './regression.ts'

const [A, B, C] = ZONES
const SIGN = { type: 'sign', key: STEADY_PAIR } as const

export const NO_CONTROLLER: ReadonlyArray<Regression> = [
  {
    title: 'a proxy that restarts without the controller avoids an HSM whose deletion only other HSMs had reported',
    script: async (cluster) => {
      const deleted = cluster.memberIn(C)
      cluster.cut(CONTROL_ZONE, CLIENT_ZONE)
      cluster.cut(C, [CONTROL_ZONE, A, B])
      cluster.inject({ type: 'delete-hsm', zone: C })
      await cluster.until('the proxy has dropped the HSM', () => !cluster.hsmsOfProxy().includes(deleted))

      const reconnect = cluster.cut(CLIENT_ZONE, [A, B])
      cluster.inject({ type: 'kill-proxy', who: 'proxy' })()
      await cluster.until('the proxy knows HSMs', () => cluster.hsmsOfProxy().length > 0)
      assert.ok(!cluster.hsmsOfProxy().includes(deleted), 'the deleted HSM is back')
      reconnect()
      await cluster.until('the programs have logged in', () => cluster.isLoggedIn())
      await cluster.run('app-1', SIGN)
      await cluster.finish()
    },
    bug: {
      name: 'store-only-the-controllers-memberships',
      module: 'client/src/follow-clusters.ts',
      search: 'membership.version <= known.membership.version',
      replacement: 'true',
    },
    symptom: /^the deleted HSM is back/,
  },
]
