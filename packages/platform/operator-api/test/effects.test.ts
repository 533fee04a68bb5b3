import test from 'ava'
import { affectedText, type Capability, CAPABILITY_TITLES, effectsOf } from '../src/index.ts'

const NAMES = Object.keys(CAPABILITY_TITLES) as ReadonlyArray<Capability['name']>

test('each set of failing calls has a text of its own', (t) => {
  const texts = Array.from({ length: 2 ** NAMES.length }, (_, set) =>
    affectedText(NAMES.map((name, at) => ({ name, verdict: (set >> at) % 2 === 1 ? 'no' : 'yes' }))),
  )
  t.is(new Set(texts).size, texts.length)
  t.is(texts[0], 'Calls with keys and clusters are not affected.')
  t.is(texts[3], 'Fails: using and creating HSM keys.')
})

test('the effects begin with the worst verdict, and state each limit once', (t) => {
  const capabilities: ReadonlyArray<Capability> = [
    { name: 'useStandardKeys', verdict: 'yes' },
    { name: 'manageClusters', verdict: 'partly', limit: 'New HSMs cannot start.' },
    { name: 'useHsmKeys', verdict: 'partly', limit: 'One HSM answers.' },
    { name: 'useStoreKeys', verdict: 'no', limit: 'No HSM answers.' },
    { name: 'createStoreKeys', verdict: 'no', limit: 'No HSM answers.' },
  ]
  t.deepEqual(
    effectsOf(capabilities).map(({ label, text, details }) => [label, text, ...details]),
    [
      ['Fails', 'KMS keys in a key store.', 'No HSM answers.'],
      ['Limited', 'using HSM keys. New HSMs cannot start.', 'One HSM answers.'],
      ['Not affected', 'standard KMS keys.'],
    ],
  )
  t.is(affectedText(capabilities.slice(0, 2)), 'Limited: New HSMs cannot start.')
  t.is(
    affectedText(capabilities.slice(2, 4)),
    'Fails: using KMS keys in a key store. Limited: using HSM keys. One HSM answers.',
  )
})
