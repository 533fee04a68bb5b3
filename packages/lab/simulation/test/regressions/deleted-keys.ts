import assert from 'node:assert/strict'
import { CLIENT_ZONE, CONTROL_ZONE, ZONES } from '../../src/cluster/places.ts'
import { STEADY_AES } from '../../src/history/steps.ts'
import type { Regression } from './regression.ts'

const [A, B, C] = ZONES

/** The proxy stops resending a tombstone to an HSM that has been unresponsive for one second. */
const TOMBSTONE_RESENT_MILLIS = 1200

export const DELETED_KEYS: ReadonlyArray<Regression> = [
  {
    title: 'a program cannot read a key that it deleted from an HSM that missed the deletion',
    script: async (cluster) => {
      const key = await cluster.run('app-1', { type: 'make-aes' })
      cluster.cut(C, [A, B])
      const restoreC = cluster.cut(CLIENT_ZONE, C)
      await cluster.run('app-1', { type: 'delete', key })

      // C returns with the key, and is the only HSM that the proxy can use.
      await cluster.wait(TOMBSTONE_RESENT_MILLIS)
      restoreC()
      await cluster.until('the proxy uses C', () => cluster.connectionTo(C)?.connected === true)
      cluster.cut(CLIENT_ZONE, [A, B])
      await cluster.until('the proxy avoids A and B', () =>
        [A, B].every((zone) => cluster.connectionTo(zone)?.connected === false),
      )
      assert.ok(cluster.hasKey(C, key))
      await cluster.attempt('app-1', { type: 'get', key })
      await cluster.finish()
    },
    bug: {
      name: 'cache-a-deleted-key',
      module: 'client/src/application/placements.ts',
      search: 'evictOldest(application.deletedKeys.set(handle, deletion))',
      replacement: '',
    },
    symptom: /^P3: step \d+ used \(get\) key #0 .* after its deletion/,
  },
  {
    title: 'a program cannot use a key that it deleted only on an HSM that has been replaced',
    settings: { replaceAfterMillis: 500, waived: true },
    script: async (cluster) => {
      const replaced = cluster.memberIn(A)
      const key = await cluster.run('app-2', { type: 'make-aes' })
      cluster.cut(A, [B, C, CONTROL_ZONE])
      const restoreClients = cluster.cut(CLIENT_ZONE, [B, C])
      await cluster.until('A is replaced', () => cluster.memberIn(A) !== replaced)
      await cluster.run('app-2', { type: 'delete', key })

      // Every member has the key, as after `key replicate`. The controller cannot fetch the tombstone yet.
      await cluster.wait(TOMBSTONE_RESENT_MILLIS)
      restoreClients()
      await cluster.until('the proxy has dropped A', () => !cluster.hsmsOfProxy().includes(replaced))
      await cluster.until('the proxy uses B and C', () => [B, C].every((zone) => cluster.connectionTo(zone)?.serving))
      await cluster.finds('app-2', key)
      assert.ok(cluster.hasKey(B, key) && cluster.hasKey(C, key))
      await cluster.attempt('app-2', { type: 'crypt', key })
      await cluster.finish()
    },
    bug: {
      name: 'take-a-stale-key-for-restored',
      module: 'client/src/application/placements.ts',
      search: ' || isStranded(deletion)',
      replacement: '',
    },
    symptom: /^P3: step \d+ used \(encrypt\) key #0 .* after its deletion/,
  },
  {
    title: 'a search omits a key that its program deleted while an HSM was offline',
    script: async (cluster) => {
      const key = await cluster.run('app-1', { type: 'make-aes' })
      cluster.cut(C, [A, B])
      const restoreC = cluster.cut(CLIENT_ZONE, C)
      await cluster.run('app-1', { type: 'delete', key })
      await cluster.wait(TOMBSTONE_RESENT_MILLIS)

      // Only C answers the search.
      restoreC()
      cluster.cut(CLIENT_ZONE, [A, B])
      await cluster.until('the proxy uses only C', () =>
        ZONES.every((zone) => cluster.connectionTo(zone)?.connected === (zone === C)),
      )
      assert.ok(await cluster.finds('app-1', STEADY_AES))
      assert.ok(cluster.hasKey(C, key))
      await cluster.finish()
    },
    bug: {
      name: 'list-a-deleted-key',
      module: 'client/src/application/find-keys.ts',
      search: '!isDeleted(handle)',
      replacement: 'true',
    },
    symptom: /^P3: step \d+ found key #0 .* after its deletion/,
  },
  {
    title: 'a restarted program may list a deleted key that an HSM still has, but cannot use it',
    script: async (cluster) => {
      const key = await cluster.run('app-1', { type: 'make-aes' })
      cluster.cut(C, [A, B])
      const restoreC = cluster.cut(CLIENT_ZONE, C)
      await cluster.run('app-1', { type: 'delete', key })

      await cluster.wait(TOMBSTONE_RESENT_MILLIS)

      const restart = cluster.inject({ type: 'stop-program', who: 'app-1' })
      restoreC()
      await cluster.until('the proxy uses C', () => cluster.connectionTo(C)?.connected === true)
      restart()
      await cluster.until('the programs have logged in', () => cluster.isLoggedIn())
      assert.ok(await cluster.finds('app-1', key))
      assert.equal(await cluster.attempt('app-1', { type: 'crypt', key }), 'CKR_KEY_HANDLE_INVALID')
      await cluster.finish()
    },
    bug: {
      name: 'check-searches-across-restarts',
      module: 'simulation/src/check/keys.ts',
      search: ' && process === deletion.process',
      replacement: '',
    },
    symptom: /^P3: step \d+ found key #0 .* after its deletion/,
  },
  {
    title: 'a running program does not use a key whose tombstone it has seen, although another HSM still has the key',
    script: async (cluster) => {
      const key = await cluster.run('app-1', { type: 'make-aes' })
      await cluster.run('app-2', { type: 'crypt', key })
      cluster.cut(C, [A, B])
      const restoreC = cluster.cut(CLIENT_ZONE, C)
      await cluster.run('app-1', { type: 'delete', key })
      await cluster.wait(TOMBSTONE_RESENT_MILLIS)
      assert.equal(
        await cluster.attempt('app-2', { type: 'crypt', key }),
        'CKR_KEY_HANDLE_INVALID',
        'no prompt refusal',
      )
      restoreC()
      await cluster.until('the proxy uses C', () => cluster.connectionTo(C)?.connected === true)
      assert.ok(cluster.hasKey(C, key))
      assert.equal(await cluster.attempt('app-2', { type: 'crypt', key }), 'CKR_KEY_HANDLE_INVALID')
      await cluster.finish()
    },
    bug: {
      name: 'ignore-a-tombstone',
      module: 'client/src/application/find-holders.ts',
      search: "presences.includes('deleted') || ",
      replacement: '',
    },
    symptom: /^no prompt refusal/,
  },
]
