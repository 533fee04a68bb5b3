import * as E from 'fp-ts/lib/Either.js'
import { HsmIdCodec, type KeyHandle } from '@hsmlab/domain'
import { decodeHsmFact } from '@hsmlab/domain/hsm'
import type { AsyncResult } from '@hsmlab/operator-api'
import { hsmFollower } from '../keys/hsm-key-sightings.ts'
import type { Reference } from '../keys/reference.ts'
import { isOfHsms } from '../logs/log-names.ts'
import type { Logs } from '../logs/log-source.ts'
import { type BrokenLog, withDepartures, withWitnesses } from '../replay/departures.ts'
import { unreadableRecord } from '../replay/fold.ts'
import { momentAtMachineTime, timeMovesIn } from '../replay/moment.ts'
import { type KeyEvent, keyEventOf } from './key-event.ts'

/** `atMicros`: microseconds of Unix time, in the Region's time. `position`: the event's place in the HSM's log. `reference`: its audit record, where it has one. */
export type KeyStep = Readonly<{
  atMicros: number
  hsmId: string
  position: number
  event: KeyEvent
  reference?: Reference
}>

/** All events of one key on all HSMs, ordered by the HSMs' clocks. `steps` is empty if no log mentions the key. */
export type KeyLife = Readonly<{ steps: ReadonlyArray<KeyStep>; broken: ReadonlyArray<BrokenLog> }>

/** Looks for the key in the logs of all HSMs. */
export const keyLifeIn = async (logs: Logs, handle: KeyHandle): AsyncResult<KeyLife> => {
  const steps: KeyStep[] = []
  const broken: BrokenLog[] = []
  const moves = await timeMovesIn(logs)
  for (const source of logs.sources) {
    const { log } = source
    if (source.absent !== undefined && isOfHsms(log)) broken.push({ log, ...source.absent })
    if (!HsmIdCodec.is(log)) continue
    let isKnown = false
    const hsm = hsmFollower(log)
    const read = await source.read(undefined, (position, payload) => {
      const fact = decodeHsmFact(payload)
      if (E.isLeft(fact)) {
        broken.push({ log, ...unreadableRecord(log, position) })
        return false
      }
      const { reference } = hsm.follow(fact.right)
      const event = keyEventOf(fact.right, handle)
      // Zeroizing an HSM affects only the keys that it held.
      if (event === undefined || (event._tag === 'HsmZeroized' && !isKnown)) return true
      isKnown = true
      steps.push({
        atMicros: momentAtMachineTime(moves, fact.right.at).regionMicros,
        hsmId: log,
        position,
        event,
        ...(reference !== undefined && { reference }),
      })
      return true
    })
    if (E.isLeft(read)) broken.push({ log, ...read.left })
  }
  steps.sort((a, b) => a.atMicros - b.atMicros)
  return E.right({ steps, broken: withWitnesses(logs, await withDepartures(logs, broken)) })
}
