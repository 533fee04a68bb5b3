import test from 'ava'
import { type Loss, lossHeading, lossLines } from '../src/faults/losses.ts'

const key = (label: string): Loss => ({ kind: 'key', clusterId: 'cluster-a', handle: '0x1', label })

test('a long list is cut for each kind, and counts the rest', (t) => {
  const keys = Array.from({ length: 3000 }, (_, i) => key(`k${i}`))
  const lines = lossLines([...keys, { kind: 'backup', id: 'backup-a', name: 'cluster-a' }, { kind: 'more', count: 5 }])
  t.deepEqual(lines.slice(9), ['key "k9" (0x1) of cluster-a', 'backup "backup-a" (cluster-a)', 'and 2,995 more items'])
})

test('a label cannot add a line or a terminal code', (t) => {
  t.deepEqual(lossLines([key('a\n\u001b[2J')]), [String.raw`key "a\u{a}\u{1b}[2J" (0x1) of cluster-a`])
})

test('a failed check is not called a destruction', (t) => {
  const unchecked: Loss = { kind: 'unchecked', reason: 'No answer.' }
  t.deepEqual(
    [lossHeading('x', [unchecked]), ...lossLines([unchecked])],
    ['x may destroy data:', 'could not be checked: No answer.'],
  )
  t.is(lossHeading('x', [unchecked, key('a')]), 'x destroys:')
})
