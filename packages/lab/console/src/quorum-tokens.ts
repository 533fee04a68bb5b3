import * as E from 'fp-ts/lib/Either.js'
import { signal } from '@preact/signals'
import type { HeldToken } from '@hsmlab/operator-api'
import { keepPolling } from './keep-polling.ts'
import type { Call } from './operator/http-calls.ts'
import { clusterOfHsm } from './history/past.ts'
import { afterFailure, type Loadable, loadable, LOADING } from './loadable.ts'

/** A token with the HSMs on which it is valid. */
export type SpreadToken = HeldToken & Readonly<{ hsmIds: ReadonlyArray<string> }>

/** The quorum tokens that are valid now. */
export const quorumTokens = signal<Loadable<ReadonlyArray<SpreadToken>>>(LOADING)

const POLL_MILLIS = 1000

const poll = async (call: Call): Promise<void> => {
  const answer = await call('quorumTokens', {})
  if (E.isLeft(answer)) {
    quorumTokens.value = afterFailure(quorumTokens.peek(), answer.left.message)
    return
  }
  const found = new Map<string, SpreadToken>()
  for (const { hsmId, tokens } of answer.right.hsms) {
    for (const token of tokens) {
      const name = `${clusterOfHsm.peek().get(hsmId)} ${token.username} ${token.service} ${token.key}`
      const hsmIds = found.get(name)?.hsmIds ?? []
      if (!hsmIds.includes(hsmId)) found.set(name, { ...token, hsmIds: [...hsmIds, hsmId] })
    }
  }
  quorumTokens.value = loadable([...found.values()])
}

/** Polls for quorum tokens. Returns a function that stops polling. */
export const watchQuorumTokens = (call: Call): (() => void) =>
  keepPolling(async () => {
    await poll(call)
    return POLL_MILLIS
  })
