import { readFileSync } from 'node:fs'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { fc, testProp } from '@fast-check/ava'
import { utf8Bytes, utf8Text } from '@hsmlab/base'
import { replay } from '@hsmlab/event-sourcing'
import { CLUSTER_EVENTS, decodeClusterFact, encodeClusterFact } from '../../src/cluster/codec.ts'
import { canonicalControlPlane, clusterDecider } from '../../src/cluster/index.ts'

const golden = (name: string) => readFileSync(new URL(`golden/${name}`, import.meta.url), 'utf8')
const lines = golden('v1.jsonl').trim().split('\n')
/** The same log, continued with the events that give replacements their own addresses. */
const allLines = [
  ...lines,
  ...['replacement-v1.jsonl', 'promotion-v1.jsonl'].flatMap((name) => golden(name).trim().split('\n')),
]

test('the golden log of version 1 folds to the recorded state', (t) => {
  const facts = lines.map((line) => decodeClusterFact(utf8Bytes(line)))
  const read = facts.flatMap((fact) => (E.isRight(fact) ? [fact.right] : []))
  t.is(read.length, lines.length)
  t.is(canonicalControlPlane(replay(clusterDecider(), read)), golden('v1.state.txt').trim())
})

test('the golden log of replacements folds to a successor with its own interface', (t) => {
  const facts = allLines.map((line) => decodeClusterFact(utf8Bytes(line)))
  const plane = replay(
    clusterDecider(),
    facts.flatMap((fact) => (E.isRight(fact) ? [fact.right] : [])),
  )
  const place = { eniId: 'eni-00000000000000011', eniIp: '10.0.1.101', eniIpV6: 'fd00:0:0:1::65' }
  const hsms = { 'hsm-ggggggggggg': { isReplacement: true, replaces: 'hsm-zzzzzzzzzzz', place } }
  t.like(plane, { clusters: { 'cluster-hhhhhhhhhhh': { hsms } }, lastHosts: { 'subnet-00000000000000009': 120 } })
})

test('the golden log holds every type of event', (t) => {
  const types = new Set(allLines.map((line) => String((JSON.parse(line) as { type: unknown }).type)))
  t.is(types.size, Object.keys(CLUSTER_EVENTS).length)
})

test('the current encoder reproduces the golden log of version 1', (t) => {
  for (const line of allLines) {
    const fact = decodeClusterFact(utf8Bytes(line))
    t.is(E.isRight(fact) ? utf8Text(encodeClusterFact(fact.right)) : undefined, line)
  }
})

test('an event of a later version is refused', (t) => {
  const later = JSON.stringify({
    at: 1,
    data: { clusterId: 'cluster-aaaaaaaaaaa' },
    type: 'ClusterCreated',
    version: 2,
  })
  t.deepEqual(
    decodeClusterFact(utf8Bytes(later)),
    E.left({ _tag: 'UnknownVersion' as const, type: 'ClusterCreated', version: 2 }),
  )
})

testProp('decoding random bytes reports them as malformed', [fc.uint8Array({ maxLength: 200 })], (t, bytes) => {
  t.true(E.isLeft(decodeClusterFact(bytes)))
})
