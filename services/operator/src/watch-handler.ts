import * as E from 'fp-ts/lib/Either.js'
import { type ControlMethods, InstanceStatus, type LocalHandlers } from '@hsmlab/operator-api'
import { type Clock, sleep } from '@hsmlab/ports'

type Handlers = LocalHandlers<ControlMethods>

/** A change feels immediate if it reaches the screen within 200 ms. */
const POLL_MILLIS = 100

/** Polls the status while a client is connected, and emits it when it changes. */
export const watchHandler =
  (status: () => ReturnType<Handlers['status']>, clock: Clock): Handlers['watch'] =>
  async (_params, { emit, onGone }) => {
    let isWatched = true
    onGone(() => {
      isWatched = false
    })
    let lastSent = ''
    while (isWatched) {
      const current = await status()
      if (E.isLeft(current)) return current
      const text = JSON.stringify(InstanceStatus.encode(current.right))
      if (text !== lastSent) isWatched = await emit(current.right)
      lastSent = text
      if (isWatched) await sleep(clock, POLL_MILLIS)
    }
    return E.right({})
  }
