import test from 'ava'
import type { HsmId } from '@hsmlab/domain'
import { virtualClock } from '@hsmlab/ports/memory'
import { sightings } from '../src/sightings.ts'

const HSM = 'hsm-aaaaaaaaaaa' as HsmId
const POLL_MILLIS = 100

test('an HSM counts as missing only while other hsm-nodes respond', async (t) => {
  const clock = virtualClock()
  const seen = sightings(clock, POLL_MILLIS)
  const missed = (): number => seen.of(HSM).missedMillis
  const hearOthers = async (rounds: number): Promise<void> => {
    for (let i = 0; i < rounds; i += 1) {
      await clock.advance(POLL_MILLIS)
      seen.hearHsmNode()
    }
  }
  t.is(missed(), 0)
  await hearOthers(5)
  t.is(missed(), 500)
  await clock.advance(5000)
  t.is(missed(), 500)
  t.is(seen.of(HSM).silentMillis, 5500)
  await hearOthers(1)
  t.is(missed(), 0)
  await hearOthers(3)
  t.is(missed(), 300)
})
