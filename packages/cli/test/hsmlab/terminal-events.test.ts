import test from 'ava'
import type { ListedEvent } from '@hsmlab/audit'
import { colourFor } from '../../src/hsmlab/colour.ts'
import { terminalEvents } from '../../src/hsmlab/events/terminal-events.ts'

const MIDNIGHT = Date.parse('2027-01-05T00:00:00Z') * 1000

const event = (text: string, more: Partial<ListedEvent> = {}): ListedEvent => ({
  log: 'hsm-aaaaaaaaaaa',
  cursor: '',
  position: 7,
  atMicros: MIDNIGHT,
  type: 'KeyDeleted',
  zone: 'us-east-1a',
  clusterId: 'cluster-a',
  keys: [],
  description: { text, data: {} },
  ...more,
})

const ofKey = (id: string, more: Partial<ListedEvent> = {}) =>
  event(`${id} "orders" deleted`, { keys: [{ id, names: ['orders'], isKnown: true, isUnique: id === '0x1' }], ...more })

const screen = (events: ReadonlyArray<ListedEvent>, columns = 80, isColoured = false) =>
  events.map(terminalEvents(() => columns, colourFor(isColoured, {}))).flatMap((text) => text.split('\n'))

test('each date stands once, and an id stays wherever a label or a zone would be ambiguous', (t) => {
  const events = [
    ofKey('0x1', { atMicros: MIDNIGHT - 1 }),
    ofKey('0x2'),
    ofKey('0x1', { clusterId: 'cluster-b', hasSeveralClusters: true }),
  ]
  t.deepEqual(screen([...events, event('HSM zeroized')]), [
    '2027-01-04 (UTC)',
    '23:59:59.999  us-east-1a  "orders" deleted',
    '2027-01-05 (UTC)',
    '00:00:00.000  us-east-1a  0x2 "orders" deleted',
    '00:00:00.000  us-east-1a  "orders" deleted, in cluster-b',
    '00:00:00.000  us-east-1a  hsm-aaaaaaaaaaa zeroized',
  ])
})

test('a wider terminal also has the position and the type', (t) => {
  t.regex(screen([ofKey('0x1')], 110)[1] ?? '', /000 {2}hsm-aaaaaaaaaaa:7 +us-east-1a/)
  t.regex(screen([ofKey('0x1')], 140)[1] ?? '', /:7 +KeyDeleted +us-east-1a/)
})

test('a fault is red, and a label cannot send codes to the terminal', (t) => {
  const [, fault, label] = screen([event('fault f1', { type: 'FaultInjected' }), event('\u001B[2J\n')], 80, true)
  t.true(fault?.includes('\u001B[31mFAULT'))
  t.true(label?.endsWith(String.raw`\u{1b}[2J\u{a}`))
})
