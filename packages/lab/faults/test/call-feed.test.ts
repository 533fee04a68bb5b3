import { AsyncLocalStorage } from 'node:async_hooks'
import { setImmediate as nextTurn } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { CallCursor } from '@hsmlab/operator-api'
import { virtualClock } from '@hsmlab/ports/memory'
import { callFeed, FEED_CALLS_MAX, LEASE_MILLIS } from '../src/call-feed.ts'

const opened = (t: ExecutionContext) => {
  const [clock, scope] = [virtualClock(), new AsyncLocalStorage<never>()]
  t.teardown(() => scope.disable())
  const feed = callFeed('pkcs11', clock, scope)
  const read = async (from?: CallCursor, filter = {}) => {
    const page = await feed.feedPage({ filter, untilMicros: Infinity, ...(from && { from }) })
    return E.isLeft(page) ? t.fail() : page.right
  }
  return { clock, feed, read }
}

test('the feed is on only while it is read, and a late reader can tell', async (t) => {
  const { clock, feed, read } = opened(t)
  t.false(feed.isOn())
  const { next } = await read()
  t.true(feed.isOn())
  await clock.advance(LEASE_MILLIS)
  t.false(feed.isOn())
  t.not((await read(next)).next.feed, next.feed)
})

test('a slow reader is told how many calls it has lost', async (t) => {
  const { feed, read } = opened(t)
  const { next } = await read()
  for (let i = 0; i < FEED_CALLS_MAX + 6; i += 1) feed.begin('C_Sign', 'signer', false).end(undefined)
  feed.begin('C_Sign', 'signer', false).end({ code: 'CKR_DEVICE_ERROR', message: 'Gone.' })
  t.like(await read(next), { dropped: 7, hasMore: true, entries: [{ index: 7 }] })
  t.like(await read(next, { failed: true, program: 'SIGN' }), {
    hasMore: false,
    entries: [{ call: { cause: 'Gone.' } }],
  })
  t.deepEqual((await read(next, { program: 'other' })).entries, [])
})

test('concurrent calls each get their own HSM', async (t) => {
  const { feed, read } = opened(t)
  const { next } = await read()
  const call = async (hsm: string) => {
    const { within, end } = feed.begin('C_Sign', hsm, false)
    await within(() => nextTurn().then(() => feed.noteHsmOfCall()?.(hsm, 'operation')))
    end(undefined)
  }
  await Promise.all(['a', 'b'].map(call))
  t.deepEqual(
    (await read(next)).entries.map(({ call: { program, hsms } }) => [program, hsms]),
    [
      ['a', ['a']],
      ['b', ['b']],
    ],
  )
})
