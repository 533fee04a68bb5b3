import assert from 'node:assert/strict'
import { subjects } from '@hsmlab/protocol'
import { CONTROL_ZONE, ZONES } from '../../src/cluster/places.ts'
import { STEADY_AES } from '../../src/history/steps.ts'
import type { Mutant } from '../mutants/mutant.ts'
import type { Regression } from './regression.ts'

const [A, B, C] = ZONES

const REPLACE_AFTER_MILLIS = 900
const REPLACING = { replaceAfterMillis: REPLACE_AFTER_MILLIS }

const UNSHARED_ADDRESSES: Mutant = {
  name: 'serve-a-taken-address',
  module: 'hsm-node/src/device/running-hsm.ts',
  search: 'this.#options.addresses ?? zoneAddresses()',
  replacement: 'zoneAddresses()',
}

export const REPLACED_HSMS: ReadonlyArray<Regression> = [
  {
    title: 'a new HSM takes over the address of a deleted HSM that is still running',
    script: async (cluster) => {
      const replaced = cluster.memberIn(C)
      const restart = cluster.inject({ type: 'crash-hsm', zone: C })
      await cluster.recreateHsm(C)
      await cluster.until('a new HSM is restored', () => cluster.hsmIn(C)?.describe().condition === 'restored')

      // The controller stops the old HSM only when an active HSM can take over its keys.
      cluster.cut(CONTROL_ZONE, [A, B])
      const reconnect = cluster.cut(CONTROL_ZONE, C)
      restart()
      await cluster.until('the old HSM serves', () => cluster.hsmIn(C, replaced)?.describe().condition === 'serving')
      await cluster.until('A and B are degraded', () => [A, B].every((zone) => cluster.stateIn(zone) === 'DEGRADED'))
      reconnect()
      await cluster.until('the new HSM has joined', () => (cluster.hsmIn(C)?.describe().membershipVersion ?? 0) > 0)
      assert.equal(cluster.hsmIn(C, replaced)?.describe().condition, 'serving')
      await cluster.finish()
    },
    bug: UNSHARED_ADDRESSES,
    symptom: /has a server already/,
  },
  {
    title: 'a deleted HSM that restarts leaves its address to the new HSM, and is removed',
    script: async (cluster) => {
      const replaced = cluster.memberIn(C)
      const restart = cluster.inject({ type: 'crash-hsm', zone: C })
      await cluster.recreateHsm(C)
      await cluster.until('a new HSM serves', () => cluster.memberIn(C) !== replaced && cluster.stateIn(C) === 'ACTIVE')

      restart()
      await cluster.until('the old HSM runs', () => cluster.hsmIn(C, replaced) !== undefined)
      await cluster.finish()
      assert.equal(cluster.hsmIn(C, replaced), undefined)
    },
    bug: UNSHARED_ADDRESSES,
    symptom: /has a server already/,
  },
  {
    title: 'a controller that is cut off from all HSMs replaces none of them',
    settings: REPLACING,
    script: async (cluster) => {
      const members = ZONES.map((zone) => cluster.memberIn(zone))
      cluster.cut(CONTROL_ZONE, ZONES)
      await cluster.until('all HSMs are degraded', () => ZONES.every((zone) => cluster.stateIn(zone) === 'DEGRADED'))
      await cluster.wait(2 * REPLACE_AFTER_MILLIS)
      await cluster.run('app-1', { type: 'crypt', key: await cluster.run('app-1', { type: 'make-aes' }) })
      await cluster.finish()
      assert.deepEqual(
        ZONES.map((zone) => cluster.memberIn(zone)),
        members,
        'an HSM was replaced',
      )
    },
    bug: {
      name: 'count-own-disconnection',
      module: 'controller/src/plan.ts',
      search: 'sighting.missedMillis > replaceAfterMillis',
      replacement: 'sighting.silentMillis > replaceAfterMillis',
    },
    symptom: /^an HSM was replaced/,
  },
  {
    title: 'a lost handshake does not make the controller replace a working HSM',
    settings: REPLACING,
    script: async (cluster) => {
      const member = cluster.memberIn(C)
      // A poll gets no reply, so the controller opens a new channel. The reply to its handshake is lost too.
      const restore = cluster.cutOneWay(C, CONTROL_ZONE)
      await cluster.untilRequest(subjects.controlHandshake(C))
      restore()
      assert.equal(cluster.stateIn(C), 'DEGRADED')
      await cluster.finish()
      assert.equal(cluster.memberIn(C), member, 'the HSM was replaced')
    },
    bug: {
      name: 'wait-long-for-a-handshake',
      module: 'control-channel/src/control-client.ts',
      search: 'Math.min(timeoutMillis, HANDSHAKE_MILLIS_MAX)',
      replacement: 'HANDSHAKE_MILLIS_MAX',
    },
    symptom: /^the HSM was replaced/,
  },
  {
    title: 'the outcome of a change is unknown when the only HSM that executed it loses its storage',
    script: async (cluster) => {
      const digestIn = (zone: typeof A) => cluster.hsmIn(zone)?.describe().digest
      const before = digestIn(A)
      const change = cluster.start('app-1', { type: 'label', key: STEADY_AES })
      await cluster.until('an HSM has executed the change', () => ZONES.some((zone) => digestIn(zone) !== before))
      const [zone, ...others] = ZONES.filter((each) => digestIn(each) !== before)
      assert.ok(zone !== undefined && others.length === 0)

      cluster.inject({ type: 'lose-storage', zone, how: 'gone' })
      assert.equal(await cluster.outcome(change), 'CKR_FUNCTION_FAILED')
      await cluster.finish(zone)
    },
    bug: {
      name: 'expect-a-lost-change',
      module: 'simulation/src/check/check-history.ts',
      search: 'isChange && losesStorage(plan)',
      replacement: 'false',
    },
    symptom: /^P2: step 0 failed with CKR_FUNCTION_FAILED/,
  },
]
