import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { AvailabilityZone } from '@hsmlab/domain'
import { ACTIONS_MAX, readAction, readLink, writeAction, writeLink } from '../../src/playground/link.ts'

const zone = 'us-east-1a' as AvailabilityZone

test('an action is written as a time followed by the arguments of hsmlab chaos', (t) => {
  const texts = {
    '1s kill-az us-east-1a': { atMillis: 1000, fault: { fault: 'kill-az', zone } },
    '1.25s kill-az us-east-1a --for 20s': { atMillis: 1250, fault: { fault: 'kill-az', zone }, forMillis: 20_000 },
    '0s latency us-east-1a --millis 40': { atMillis: 0, fault: { fault: 'latency', places: [zone], millis: 40 } },
    '3s cut us-east-1a --one-way': { atMillis: 3000, fault: { fault: 'cut', places: [zone], oneWay: true } },
    '8s heal us-east-1a': { atMillis: 8000, heal: zone },
  } as const
  for (const [text, action] of Object.entries(texts)) {
    t.deepEqual<unknown, unknown>(readAction(text), E.right(action), text)
    t.is(writeAction(action), text)
  }
})

test('invalid parameters of a link are ignored and reported with a reason', (t) => {
  const { link, problems } = readLink(
    '?seed=a%20b&speed=9&do=kill-az+us-east-1a&do=1s+kil-az+x&do=2s+heal&do=1s+feed-down',
  )
  t.deepEqual(link, {
    seed: '1',
    speed: 1,
    actions: [
      { atMillis: 1000, fault: { fault: 'feed-down' } },
      { atMillis: 2000, heal: 'all' },
    ],
  })
  t.is(problems.length, 4)
  t.regex(problems.join('\n'), /“1s kil-az x” was left out\. There is no fault kil-az\./)
})

test('the playground plays a zone failure by default if its URL has no parameters', (t) => {
  const { link, problems } = readLink('')
  t.deepEqual(problems, [])
  t.is(writeLink(link), '?seed=1&speed=1&do=0.5s+kill-az+us-east-1b+--for+20s')
  t.deepEqual(readLink('?seed=1').link.actions, [])
})

test('writing and parsing a link round-trips', (t) => {
  const written = '?seed=7&speed=2&do=1s+kill-az+us-east-1a&do=8.5s+heal+f1'
  t.is(writeLink(readLink(written).link), written)
  const long = `?${'do=1s+heal&'.repeat(ACTIONS_MAX + 1)}`
  t.is(readLink(long).link.actions.length, ACTIONS_MAX)
})
