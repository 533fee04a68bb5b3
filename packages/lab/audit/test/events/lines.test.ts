import test from 'ava'
import { type Base64, isObject, utf8Bytes } from '@hsmlab/base'
import { SILENT } from '@hsmlab/controller'
import { KEY_USE_LINES } from '../../src/events/lines/call-lines.ts'
import { CONTROLLER_LINES } from '../../src/events/lines/controller-lines.ts'
import { type AnyEvent, type LineTable, lineTable } from '../../src/events/lines/line.ts'
import { GOLDEN, goldenLines } from '../support/golden-logs.ts'
import { listing } from '../support/listing.ts'
import { logs, memoryLog } from '../support/memory-logs.ts'
import { right } from '../support/results.ts'

const SECRET_MEMBER = /^sealed|verifier$|^(?:mac|proof|keyMd5|userData|CKA_CHECK_VALUE)$|^(?:data|database|block)Key$/i
const MARKER = 'PLANTEDX'

const plant = (name: string, value: unknown) => (SECRET_MEMBER.test(name) && !isObject(value) ? MARKER : value)

for (const [log = '', file = ''] of GOLDEN) {
  test(`each event of ${file} has a complete line that names who acted, without its secret members`, async (t) => {
    const lines = goldenLines(file)
    const payloads = lines.map((line) => utf8Bytes(JSON.stringify(JSON.parse(line), plant)))
    const { result, events, texts } = await listing(logs([memoryLog(log, payloads)]), { hasRoutine: true })
    t.deepEqual(right(result), [])
    t.is(events.length, lines.length)
    t.false(JSON.stringify(events).includes(MARKER))
    t.deepEqual(
      events.flatMap(({ by, type, description }) => (description.text.includes(by ?? '') ? [] : type)),
      [],
    )
    t.deepEqual(
      texts.filter((text) => /undefined|NaN|\[object|^ | $| [ ,]/.test(text)),
      [],
    )
  })
}

test("a line names a program as the audit does, and does not blame an HSM for the controller's silence", (t) => {
  const textOf = (table: LineTable, event: AnyEvent & Record<string, unknown>) =>
    table.get(event.type)?.describe(event, { keyText: String, inRegion: Number }).text ?? ''
  for (const type of ['KeyUsed', 'KeyNotFound', 'RequestMade']) {
    t.regex(textOf(KEY_USE_LINES, { type, handle: 1, program: 'node', script: 'server.js' }), / in server\.js,/)
    t.regex(textOf(KEY_USE_LINES, { type, handle: 1, program: 'pkcs11' }), / in unnamed program,/)
  }
  t.regex(textOf(CONTROLLER_LINES, { type: 'HsmDegraded', reason: SILENT }), /The controller cannot reach the HSM/)
  t.regex(textOf(CONTROLLER_LINES, { type: 'HsmDegraded', reason: 'The disk is full.' }), /The disk is full/)
})

test('a line prints only its listed members, and the compiler refuses a missing line and bytes', (t) => {
  type Event = { type: 'Stored'; name: string; size?: number; seal: { id: string; key: Base64 } } | { type: 'Gone' }
  const table = lineTable<Event>()
  // @ts-expect-error -- `Gone` has no line.
  table({ Stored: '{name}' })
  // @ts-expect-error -- The member is bytes.
  table({ Stored: '{seal.key}', Gone: '' })
  // @ts-expect-error -- The member contains bytes.
  table({ Stored: ['{name}', 'seal'], Gone: '' })
  // @ts-expect-error -- There is no such member.
  table({ Stored: ['{label}', 'name'], Gone: '' })
  const line = table({ Stored: ['{name} stored[, {size} bytes]', 'seal.id'], Gone: '' }).get('Stored')
  const event = { type: 'Stored', name: '{seal.key}', seal: { id: 'a', key: MARKER } }
  t.deepEqual(line?.describe(event, { keyText: String, inRegion: Number }), {
    text: '{seal.key} stored',
    data: { name: '{seal.key}', seal: { id: 'a' } },
  })
})
