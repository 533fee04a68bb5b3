import { readFileSync } from 'node:fs'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { fc, testProp } from '@fast-check/ava'
import { utf8Bytes, utf8Text } from '@hsmlab/base'
import {
  auditOf,
  auditText,
  blankHsm,
  canonicalHsmState,
  decodeHsmFact,
  encodeHsmFact,
  evolveHsm,
  firstAuditCursor,
} from '../../src/hsm/index.ts'

const golden = (name: string) => readFileSync(new URL(`golden/${name}`, import.meta.url), 'utf8')
const lines = golden('v1.jsonl').trim().split('\n')
const facts = lines.flatMap((line) => {
  const fact = decodeHsmFact(utf8Bytes(line))
  return E.isRight(fact) ? [fact.right] : []
})

test('the golden log of version 1 folds to the recorded state', (t) => {
  t.is(facts.length, lines.length)
  const state = blankHsm()
  for (const fact of facts) evolveHsm(state, fact)
  t.is(canonicalHsmState(state), golden('v1.state.txt').trim())
})

test('the golden log holds every type of event', (t) => {
  t.is(new Set(facts.map(({ event }) => event.type)).size, 46)
})

test('the current encoder reproduces the golden log of version 1', (t) => {
  t.deepEqual(
    facts.map((fact) => utf8Text(encodeHsmFact(fact))),
    lines,
  )
})

test('the golden log produces the recorded audit log', (t) => {
  let cursor = firstAuditCursor
  const texts = facts.flatMap((fact) => {
    const audited = auditOf(cursor, fact)
    cursor = audited.cursor
    return audited.records.map(auditText)
  })
  t.is(texts.join('\n\n'), golden('v1.audit.txt').trim())
})

test('a fact keeps the correct time, and its audit record has that of a wrong clock', (t) => {
  const line = '{"at":2,"clockAt":1,"data":{"session":1},"type":"ChannelOpened","version":1}'
  const fact = { at: 2, clockAt: 1, event: { type: 'ChannelOpened', session: 1 } } as const
  t.deepEqual(decodeHsmFact(utf8Bytes(line)), E.right(fact))
  t.is(utf8Text(encodeHsmFact(fact)), line)
  const cursor = facts.reduce((before, each) => auditOf(before, each).cursor, firstAuditCursor)
  t.like(auditOf(cursor, fact).records, [{ timeMicros: 1 }])
})

test('an event of a later version is refused', (t) => {
  const later = JSON.stringify({ at: 1, data: { bootCounter: 2 }, type: 'HsmBooted', version: 2 })
  const failure = E.left({ _tag: 'UnknownVersion' as const, type: 'HsmBooted', version: 2 })
  t.deepEqual(decodeHsmFact(utf8Bytes(later)), failure)
})

test('an unknown event type is reported by name', (t) => {
  const unknown = JSON.stringify({ at: 1, data: {}, type: 'HsmPainted', version: 1 })
  t.deepEqual(decodeHsmFact(utf8Bytes(unknown)), E.left({ _tag: 'UnknownType' as const, type: 'HsmPainted' }))
})

testProp('decoding random bytes reports them as malformed', [fc.uint8Array({ maxLength: 200 })], (t, bytes) => {
  t.true(E.isLeft(decodeHsmFact(bytes)))
})
