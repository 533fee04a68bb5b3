import test from 'ava'
import { declaredFacts } from './offered/declared-facts.ts'
import { assertOffered, KINDS, snapshotFacts } from './offered/facts.ts'

test('the commands, options, settings, variables, schemas, calls and names match the snapshot', (t) =>
  assertOffered(t, KINDS.declared, declaredFacts()))

test('a test checks each kind of fact in the snapshot', (t) => {
  const kinds = new Set(snapshotFacts().map((line) => line.split('\t')[0]))
  t.deepEqual([...kinds], Object.values(KINDS).flat().toSorted())
})
