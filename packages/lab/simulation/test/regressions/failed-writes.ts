import assert from 'node:assert/strict'
import { ZONES } from '../../src/cluster/places.ts'
import type { Regression } from './regression.ts'

const [A] = ZONES

const failedWrite = (title: string, type: 'disk-error' | 'disk-full'): Regression => ({
  title,
  script: async (cluster) => {
    const hsm = cluster.hsmIn(A)
    assert.ok(hsm !== undefined)
    cluster.inject({ type: 'disk-slow', zones: [A], factor: 300 })
    cluster.start('app-1', { type: 'make-aes' })
    await cluster.until('A is writing', () => hsm.store.speculativeHead().revision > hsm.store.durableHead().revision)

    // The state is read while it is ahead of the log. Then the write fails.
    const state = hsm.canonicalState()
    cluster.inject({ type, zone: A })
    await cluster.until('A has stopped', () => cluster.hsmIn(A) !== hsm)
    await cluster.finish()
    assert.equal((await state)._tag, 'Left', 'the HSM reported a state that its log lacks')
  },
  bug: {
    name: 'report-unwritten-state',
    module: 'hsm-node/src/log/state-readers.ts',
    search: '(await log.settled()) === false',
    replacement: '(await log.settled(), false)',
  },
  symptom: /^the HSM reported a state that its log lacks/,
})

export const FAILED_WRITES: ReadonlyArray<Regression> = [
  failedWrite('events that a slow disk failed to write are not part of the state', 'disk-error'),
  failedWrite('events that a slow disk had no room for are not part of the state', 'disk-full'),
]
