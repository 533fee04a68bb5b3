import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { LocalMethods } from '@hsmlab/operator-api'
import { handlerSwitch } from '../src/operator/handler-switch.ts'

const connected = { emit: async () => true, onGone: () => undefined }

test('a detach ends the calls in progress, and later calls wait for the next handlers', async (t) => {
  let notices = 0
  const { handlers, detach, attach } = handlerSwitch<{ watch: LocalMethods[string] }>({
    watch: (_params, { onGone }) => new Promise(() => onGone(() => (notices += 1))),
  })
  const running = handlers.watch({}, connected)
  detach()
  const waiting = handlers.watch({}, connected)
  t.like(await running, { left: { code: 'ConnectionClosed' } })
  attach({ watch: async () => E.right('next') })
  t.like(await waiting, { right: 'next' })
  t.is(notices, 1)
})
