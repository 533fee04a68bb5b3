import { fc, testProp } from '@fast-check/ava'
import { blankHsm, evolveHsm, type HsmEvent, type HsmFact } from '@hsmlab/domain/hsm'
import { replayedHsm } from '../../src/replay/history.ts'
import { hsmTimeline } from '../../src/timeline/hsm-timeline.ts'
import { shareRecords } from '../../src/timeline/shared-records.ts'
import { FIRST, generated, handleIn, inserted, provisioned } from '../support/memory-logs.ts'

const person = { session: 1, username: 'user1' as never, role: 'crypto-user' } as const
const number = fc.integer({ min: 1, max: 9 })

const event: fc.Arbitrary<HsmEvent> = fc.oneof(
  number.map((counter) => generated(handleIn(7, counter), `made ${counter}`)),
  number.map((counter) => inserted(handleIn(8, counter), `copied ${counter}`)),
  fc.constant<HsmEvent>({ type: 'LoginSucceeded', ...person }),
  fc.constant<HsmEvent>({ type: 'LoginRefused', ...person, hsmReturn: 12 }),
  fc.constant<HsmEvent>({ type: 'LoggedOut', ...person }),
  fc.constant<HsmEvent>({ type: 'UserCreated', ...person, commandId: 'make' as never, verifier: '' as never }),
  fc.constant<HsmEvent>({ type: 'HsmZeroized' }),
)
const log = fc.array(event, { maxLength: 60, size: 'max' })
const moments = fc.array(fc.integer({ min: 0, max: 70 }), { minLength: 1, maxLength: 8 })

/** The state after the facts up to a moment, folded from the first one. */
const foldedAt = (facts: ReadonlyArray<HsmFact>, atMicros: number) => {
  const before = facts.filter(({ at }) => at <= atMicros)
  return replayedHsm(FIRST, before.length, before.reduce(evolveHsm, blankHsm()))
}

testProp(
  'a timeline returns the correct state for moments requested in any order',
  [log, moments],
  (t, events, asked) => {
    const facts = [provisioned(FIRST, 7), ...events].map((each, i): HsmFact => ({ at: i, event: each }))
    const timeline = hsmTimeline(shareRecords(), undefined, 5)
    for (const fact of facts) timeline.add(fact)
    for (const atMicros of asked) {
      const folded = timeline.at(atMicros)
      t.deepEqual(folded && replayedHsm(FIRST, folded.records, folded.state), foldedAt(facts, atMicros))
    }
  },
)
