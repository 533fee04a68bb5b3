import * as E from 'fp-ts/lib/Either.js'
import { controllerFold } from '@hsmlab/controller'
import { canonicalControlPlane } from '@hsmlab/domain/cluster'
import {
  blankHsm,
  canonicalHsmState,
  decodeHsmFact,
  encodeHsmFact,
  evolveHsm,
  type HsmEvent,
  type HsmState,
} from '@hsmlab/domain/hsm'
import { type FoldEnd, startReplay, type StateFold } from '@hsmlab/event-store'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import { serviceNamed } from '@hsmlab/region/services'
import type { LogSource } from '../logs/log-source.ts'
import { readDecoded } from '../logs/scan-log.ts'

export const hsmFold: StateFold<HsmState, HsmEvent> = {
  empty: blankHsm,
  evolve: (state, fact) => {
    evolveHsm(state, fact)
    return state
  },
  facts: { encode: encodeHsmFact, decode: decodeHsmFact },
}

export const unreadableRecord = (log: string, position: number): Problem => ({
  code: 'FactUnreadable',
  message: `Record ${position} of the log of ${log} cannot be read. A newer version of hsmlab may have written it.`,
})

/** Replays a log from its first record, with the same functions as the running instance. */
export const foldLog = async <State, Event>(
  fold: StateFold<State, Event>,
  source: LogSource,
  end: FoldEnd = {},
): AsyncResult<Readonly<{ length: number; state: State }>> => {
  const { applyDecoded, result } = startReplay(fold, end)
  const read = await readDecoded(source, fold.facts.decode, (_position, fact) => applyDecoded(fact), end.length)
  if (E.isLeft(read)) return read
  const folded = result()
  return E.isRight(folded) ? folded : E.left(unreadableRecord(source.log, folded.left.position))
}

/** The fold of a log, and a canonical text of its state. Two states are equal if and only if their texts are equal. */
type Kind = StateFold<unknown, unknown> & Readonly<{ canonical: (state: unknown) => string }>

const CONTROLLER = { ...controllerFold, canonical: canonicalControlPlane } as Kind
const HSM = { ...hsmFold, canonical: canonicalHsmState } as Kind

export const kindOf = (log: LogSource['log']): Kind => (log === 'controller' ? CONTROLLER : (serviceNamed(log) ?? HSM))
