import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { goldenTests } from '@hsmlab/aws-kit/golden'
import { eventFold, isLostBatch } from '../src/events/event-fold.ts'
import { CLOUDTRAIL } from '../src/index.ts'

const folder = new URL('golden/', import.meta.url)

goldenTests(test, CLOUDTRAIL, folder)

test('the encoding of a batch of calls and of a lost batch matches the golden log', (t) => {
  const hex = readFileSync(new URL('events-v1.hex', folder), 'utf8').trim().split('\n')
  const [calls, lost] = hex.map((line) => Uint8Array.from(Buffer.from(line, 'hex')))
  const fact = eventFold.facts.decode(calls!)
  if (E.isLeft(fact)) return t.fail(fact.left._tag)
  t.is(fact.right.at, 1_797_500_000_000_000)
  t.is(gunzipSync(fact.right.event.lines).toString(), '{"eventName":"CreateKey"}\n{"eventName":"Encrypt"}')
  t.deepEqual(eventFold.facts.encode(fact.right), calls)
  t.deepEqual([calls!, lost!].map(isLostBatch), [false, true])
})
