import test from 'ava'
import { declaredFacts } from './offered/declared-facts.ts'
import { assertOffered, brokenFacts, fact, KINDS, needs, releasedFacts, sortedFacts } from './offered/facts.ts'

test('the commands, options, settings, variables, schemas, calls and names of all releases are still offered', (t) =>
  assertOffered(t, KINDS.declared, declaredFacts()))

test('the released facts are sorted, and a test checks each kind', (t) => {
  const released = releasedFacts()
  t.true(released.join('\n') === sortedFacts(released).join('\n'))
  t.deepEqual([...new Set(released.map((line) => line.split('\t')[0]))], Object.values(KINDS).flat().toSorted())
})

const step = (...claims: ReadonlyArray<string>) => claims.map((claim) => fact('scenario', '.step', claim))

test('a removed or changed fact is named, and an added one is not', (t) => {
  t.deepEqual(brokenFacts(step('string'), step('number', 'string')), [])
  t.deepEqual(brokenFacts(step('string'), step('number')), ['scenario\t.step\tstring\t(now: number)'])
  t.deepEqual(brokenFacts(step('string', 'max 9'), []), step('string', 'max 9'))
})

test('a limit on input may become looser, but not stricter', (t) => {
  const released = step('min 1', 'max 9', needs(['at', 'zone']))
  t.deepEqual(brokenFacts(released, step('min 0', 'max 10', needs(['at']))), [])
  t.deepEqual(brokenFacts(released, step('object', needs([]))), [])
  t.is(brokenFacts(released, step('min 2', 'max 8', needs(['at', 'hsm', 'zone']))).length, 3)
})
