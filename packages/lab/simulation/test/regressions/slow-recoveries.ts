import assert from 'node:assert/strict'
import { subjects } from '@hsmlab/protocol'
import { CLIENT_ZONE, ZONES } from '../../src/cluster/places.ts'
import { STEADY_AES } from '../../src/history/steps.ts'
import type { Regression } from './regression.ts'

const [A, B, C] = ZONES

const RUN_HISTORY = 'simulation/src/history/run-history.ts'

export const SLOW_RECOVERIES: ReadonlyArray<Regression> = [
  {
    title: 'the checks wait for a leaving HSM whose peer died during the handover',
    script: async (cluster) => {
      const peer = { clusterId: cluster.hsmIn(B)?.clusterId ?? '', hsmId: cluster.memberIn(B), availabilityZone: B }
      cluster.inject({ type: 'delete-hsm', zone: A })
      await cluster.untilRequest(subjects.handOver(peer))
      cluster.inject({ type: 'kill', zones: [B] })
      const killedAt = cluster.now()
      await cluster.finish()
      assert.ok(cluster.now() - killedAt >= 30_000)
    },
    bug: {
      name: 'expect-a-quick-handover',
      module: RUN_HISTORY,
      search: 'LIVENESS_MILLIS = 45_000',
      replacement: 'LIVENESS_MILLIS = 25_000',
    },
    symptom: /^liveness: .*DELETE_IN_PROGRESS, draining/,
  },
  {
    title: 'the checks wait for HSMs whose comparison of keys is queued behind a backlog',
    script: async (cluster) => {
      // A search cannot tell that a label differs, so the final search does not wait for it.
      const reconnect = cluster.cut(C, [A, B, CLIENT_ZONE])
      await cluster.run('app-1', { type: 'label', key: STEADY_AES })
      await cluster.until('the proxy gives C up', () => (cluster.connectionTo(C)?.silence ?? 0) > 1200)
      reconnect()
      cluster.congest(C, [A, B], 3200)
      await cluster.wait(100)
      assert.notEqual(cluster.hsmIn(C)?.describe().digest, cluster.hsmIn(A)?.describe().digest)
      await cluster.finish()
    },
    bug: {
      name: 'expect-no-backlog',
      module: RUN_HISTORY,
      search: 'IN_LINE_MILLIS = 2_000',
      replacement: 'IN_LINE_MILLIS = 0',
    },
    symptom: /^P3: .* differ/,
  },
  {
    title: 'the checks repeat a final search that times out behind a backlog',
    script: async (cluster) => {
      // The heartbeats of the HSMs still arrive for a while, so the proxy sends the search.
      cluster.congest(CLIENT_ZONE, ZONES, 4000)
      await cluster.finish()
      assert.ok(ZONES.every((zone) => cluster.requestsTo(zone, 'findKeys').failed > 0))
    },
    bug: {
      name: 'search-only-once',
      module: RUN_HISTORY,
      search: 'READ_MILLIS = 8000',
      replacement: 'READ_MILLIS = 0',
    },
    symptom: /^liveness: app-1 cannot find keys/,
  },
  {
    title: 'a program that is logged in on only one HSM finds all keys',
    script: async (cluster) => {
      cluster.inject({ type: 'kill', zones: [A, B] })
      cluster.inject({ type: 'kill-proxy', who: 'proxy' })()
      await cluster.until('the programs have logged in', () => cluster.isLoggedIn())
      assert.deepEqual(
        ZONES.filter((zone) => cluster.connectionTo(zone)?.connected),
        [C],
      )
      assert.ok(await cluster.finds('app-1', STEADY_AES), 'the key was not found')
      await cluster.finish()
    },
    bug: {
      name: 'hide-keys-of-one-hsm',
      module: 'client/src/application/find-keys.ts',
      search: 'if (key === undefined)',
      replacement: 'if (key === undefined || allMatches.right.length < 2)',
    },
    symptom: /^the key was not found/,
  },
  {
    title: 'a search waits for a login that is repeated because its reply was lost',
    script: async (cluster) => {
      const sessions = () => cluster.requestsTo(C, 'openSession').answered
      const before = sessions()
      cluster.inject({ type: 'kill', zones: [A, B] })
      cluster.inject({ type: 'kill', zones: [C] })()

      // The proxy sends a login as soon as its session is open.
      await cluster.until('C has opened a new session', () => sessions() > before)
      const restore = cluster.cutOneWay(C, CLIENT_ZONE)
      await cluster.until('the proxy gives up the login', () => cluster.requestsTo(C, 'login').failed > 0)
      restore()
      assert.ok(await cluster.finds('app-1', STEADY_AES))
      await cluster.finish()
    },
    bug: {
      name: 'never-repeat-a-login',
      module: 'client/src/application/present-password.ts',
      search: 'if (isLoginRefusal(why))',
      replacement: 'if (true)',
    },
    symptom: /^find failed: .*CKR_DEVICE_ERROR/,
  },
]
