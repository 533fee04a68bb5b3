import test from 'ava'
import { canonicalJson, utf8Bytes, utf8Text } from '@hsmlab/base'
import type { HsmId, KeyHandle } from '@hsmlab/domain'
import { plainRecord } from '@hsmlab/domain/arbitrary'
import {
  blankHsm,
  canonicalHsmState,
  emptyAuditHead,
  firstAuditCursor,
  type HsmState,
  readHsmSnapshot,
} from '@hsmlab/domain/hsm'
import { virtualClock } from '@hsmlab/ports/memory'
import { type AuditProgress, decodeHsmSnapshot, encodeHsmSnapshot } from '../src/log/hsm-snapshot.ts'

const clock = {
  ...virtualClock(),
  after: (_millis: number, run: () => void) => {
    run()
    return () => undefined
  },
}
const audited: AuditProgress = {
  position: 7,
  cursor: firstAuditCursor,
  head: emptyAuditHead('hsm-aaaaaaaaaaa' as HsmId),
}

const withKeys = (count: number): HsmState => {
  const state = blankHsm()
  for (let at = count; at > 0; at -= 1) state.keys.set(at as KeyHandle, plainRecord(at as KeyHandle, `key-${at}`))
  return state
}

const textOf = (bytes: Uint8Array) => {
  const snapshot = decodeHsmSnapshot(bytes)
  return snapshot && { state: canonicalHsmState(snapshot.state), position: snapshot.audited?.position }
}

test('a snapshot restores the state and the progress of the audit log', async (t) => {
  for (const state of [withKeys(0), withKeys(600)]) {
    const expected = canonicalHsmState(state)
    t.deepEqual(textOf(await encodeHsmSnapshot(clock, state, audited)), { state: expected, position: 7 })
    t.deepEqual(textOf(await encodeHsmSnapshot(clock, state, undefined)), { state: expected, position: undefined })
  }
})

test('snapshots of earlier versions are read, with and without the progress', (t) => {
  const state = canonicalHsmState(withKeys(3))
  t.deepEqual(textOf(utf8Bytes(state)), { state, position: undefined })
  t.deepEqual(textOf(utf8Bytes(`${state}\n${canonicalJson(audited)}`)), { state, position: 7 })
})

test('earlier versions do not mistake a snapshot for a state without keys', async (t) => {
  const [first = ''] = utf8Text(await encodeHsmSnapshot(clock, withKeys(3), audited))?.split('\n') ?? []
  t.is(readHsmSnapshot(first), undefined)
})

test('a snapshot with unreadable keys is refused entirely', async (t) => {
  const bytes = await encodeHsmSnapshot(clock, withKeys(3), audited)
  t.is(decodeHsmSnapshot(bytes.subarray(0, -1)), undefined)
})
