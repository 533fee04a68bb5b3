import * as E from 'fp-ts/lib/Either.js'
import type { JSX } from 'preact'
import type { KeyEvent, KeyStep } from '@hsmlab/audit/replay'
import type { Ask } from '../history/ask.ts'
import { clusterOfHsm, news } from '../history/past.ts'
import { holdersIn } from '../holding-hsms.ts'
import { faults } from '../live.ts'
import { namesAny } from '../faults-in-view.ts'
import { isLive, moment, viewedMicros } from '../time.ts'
import { useAnswer } from '../use-answer.ts'
import { regionClock } from '../region-time.ts'

const BEGINS: ReadonlySet<KeyEvent['_tag']> = new Set(['Generated', 'Created', 'Inserted'])
const ENDS: ReadonlySet<KeyEvent['_tag']> = new Set(['Deleted', 'SessionKeyDestroyed', 'HsmZeroized'])

type Period = readonly [fromMicros: number, toMicros: number]

/** The periods in which an HSM held the key. */
const periodsOf = (steps: ReadonlyArray<KeyStep>, endMicros: number): ReadonlyArray<Period> =>
  steps.flatMap(({ atMicros, event }, i) =>
    BEGINS.has(event._tag)
      ? [[atMicros, steps.slice(i).find((later) => ENDS.has(later.event._tag))?.atMicros ?? endMicros] as const]
      : [],
  )

/** One row for each HSM, showing when it held the key and when it had faults. The key's page has the same facts as text. */
export const KeyLanes = ({
  handle,
  clusterId,
  ask,
}: Readonly<{ handle: number; clusterId: string; ask: Ask }>): JSX.Element | undefined => {
  const { answer: life = [] } = useAnswer(
    String(handle),
    async () => E.right(await ask({ kind: 'keyLife', handle })),
    news.value,
  )
  const steps = life.filter(
    ({ atMicros, hsmId }) => atMicros <= (moment.value ?? Infinity) && clusterOfHsm.value.get(hsmId) === clusterId,
  )
  const from = steps[0]?.atMicros
  if (from === undefined) return undefined
  const to = Math.max(viewedMicros.value, steps.at(-1)?.atMicros ?? 0, from + 1)
  const bar = (className: string, [begin, end]: Period): JSX.Element | undefined => {
    const [left, right] = [Math.max(begin, from), Math.min(end, to)]
    const percent = (micros: number): string => `${((100 * micros) / (to - from)).toFixed(1)}%`
    if (right < left) return undefined
    return <i class={className} style={{ left: percent(left - from), width: percent(right - left) }} />
  }
  return (
    <div class="key-lanes" aria-hidden="true">
      {holdersIn(clusterId)
        .filter(({ isUnread }) => !isUnread)
        .map(({ hsmId, availabilityZone }) => (
          <div key={hsmId} class="pair">
            <small class="f">{availabilityZone}</small>
            <div class="strip">
              {faults.value
                .filter((each) => namesAny(each, [hsmId, availabilityZone]))
                .map(({ sinceMicros, endedMicros = to }) => bar('hit', [sinceMicros, endedMicros]))}
              {periodsOf(
                steps.filter((step) => step.hsmId === hsmId),
                to,
              ).map((period) => bar('held', period))}
            </div>
          </div>
        ))}
      <small class="f row">
        <span>{regionClock(from)}</span>
        <span>{isLive.value ? 'now' : regionClock(to)}</span>
      </small>
    </div>
  )
}
