import type { AvailabilityZone } from '@hsmlab/domain'
import { CLIENT_ZONE, ZONES } from '../cluster/places.ts'
import type { Rng } from '../random/rng.ts'
import type { FaultStep, WorkStep } from './steps.ts'

/** Share of histories with lost replies. */
const LIKELIHOOD = 0.3
/** Number of attempts. Each picks one of three zones at random, and may miss the HSM that executes the command. */
const TIMES = [2, 4] as const
/** The cut begins this long before the request. */
const LEAD_MILLIS = 2
/** The cut lasts until the process is dead. */
const CUT_MILLIS = 80
/** The process dies after it has executed the command, and restarts soon. */
const DEATH_MILLIS = [10, 50] as const
const AWAY_MILLIS = [1, 30] as const

const isChange = ({ operation: { type } }: WorkStep): boolean =>
  type === 'make-aes' || type === 'make-pair' || type === 'delete'

/**
 * An HSM executes a command, its reply is lost, and it restarts. The client retries the command over another channel. The client must get
 * the original result, and the HSM must not execute the command twice.
 */
export const planLostAnswers = (
  rng: Rng,
  work: ReadonlyArray<WorkStep>,
  faultyZone: AvailabilityZone | undefined,
): ReadonlyArray<Omit<FaultStep, 'id'>> => {
  const changes = work.filter(isChange)
  if (!rng.happens(LIKELIHOOD)) return []
  const times = Math.round(rng.between(TIMES[0], TIMES[1]))
  return Array.from({ length: times }).flatMap((): ReadonlyArray<Omit<FaultStep, 'id'>> => {
    const asked = changes[rng.below(changes.length)]
    const zone = faultyZone ?? rng.pick(ZONES)
    const death = rng.between(DEATH_MILLIS[0], DEATH_MILLIS[1])
    const away = rng.between(AWAY_MILLIS[0], AWAY_MILLIS[1])
    if (asked === undefined) return []
    const at = Math.max(0, asked.at - LEAD_MILLIS)
    return [
      { kind: 'fault', at, fault: { type: 'cut', links: [[zone, CLIENT_ZONE]], millis: CUT_MILLIS } },
      {
        kind: 'fault',
        at: Math.round(asked.at + death),
        fault: { type: 'kill', zones: [zone], millis: Math.round(away) },
      },
    ]
  })
}
