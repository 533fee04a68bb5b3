import { fc, testProp } from '@fast-check/ava'
import test from 'ava'
import { colourFor } from '../../src/hsmlab/colour.ts'
import { COMMAND_MARK } from '../../src/hsmlab/layout/wrap-line.ts'
import { textTable, titledTable } from '../../src/hsmlab/table.ts'
import { fitToTerminal, terminalText } from '../../src/hsmlab/write-text.ts'

const shown = (text: string, columns = 80, isTTY = true): string => {
  const stream = { write: () => true, isTTY, columns }
  fitToTerminal(stream)
  return terminalText(text, stream)
}

const FILL = 'word '.repeat(14)
const wordsOf = (text: string) => (text.match(/\S+/g) ?? []).toSorted()

const cell = fc.array(fc.stringMatching(/^[A-Za-z0-9:,.]{1,40}$/), { maxLength: 12 }).map((words) => words.join(' '))

testProp(
  'any text and any table fits the terminal, with each of its words whole',
  [fc.array(fc.array(cell, { minLength: 1, maxLength: 8 }), { maxLength: 4 }), cell, fc.integer({ min: 80, max: 160 })],
  (t, rows, line, columns) => {
    const text = `${textTable(rows, '  ')}\n    ${line}`
    const fitted = shown(text, columns)
    t.deepEqual(wordsOf(fitted), wordsOf([...rows.flat(), line].join(' ')))
    t.true(Math.max(...fitted.split('\n').map(({ length }) => length)) <= columns, fitted)
    t.is(shown(text, columns, false).split('\n').length, Math.max(1, rows.length) + 1)
  },
)

test('the later lines of a broken line start below its text', (t) => {
  for (const [start, indent] of [
    ['hsmlab: ', 2],
    ['12. ', 4],
    ['   Fix:     ', 12],
    ['  Cause: ', 9],
    [`  ${colourFor(true, {}).faint('Cause: ')} `, 10],
  ] as const)
    t.is(shown(`${start}${FILL}${FILL}`).split('\n')[1]?.search(/\S/), indent, start)
})

test('a command or a time is never broken, and text that only names hsmlab is', (t) => {
  for (const whole of [
    'hsmlab chaos heal f1 --data "/my data, new"',
    `CLOUDHSM_ROLE=admin cloudhsm-cli user list ${'--flag '.repeat(20)}--last`,
    'aws kms connect-custom-key-store --endpoint-url http://127.0.0.1:4566',
    'docker compose up -d controller',
    '2027-01-04 04:44:39',
  ])
    for (let length = 40; length < 80; length += 1)
      t.true(shown(`${'x'.repeat(length)}: ${whole}. Then wait.`).includes(whole), `${length} ${whole}`)
  t.is(shown(`  Run  ${COMMAND_MARK}any ${FILL}${FILL}end`), `  Run  any ${FILL}${FILL}end`)
  t.is(shown(`hsmlab: hsmlab is not running ${FILL}`).split('\n').length, 2)
  t.is(shown(`See: hsmlab status. ${FILL}`).split('\n').length, 2)
})

test('a table breaks its text inside the column, and moves a long id below its row', (t) => {
  const id = `arn:${'0'.repeat(60)}`
  const rows = [
    ['NAME', 'DETAIL', 'LAST KEY'],
    ['orders', `${FILL}last word`, id],
    ['b', 'short', ''],
  ]
  t.deepEqual(shown(titledTable(rows, '  ')).split('\n'), [
    '  NAME    DETAIL',
    `  orders  ${FILL.trimEnd()}`,
    '          last word',
    `      Last key: ${id}`,
    '  b       short',
  ])
})

test('a long word in the first column stands above its row, and the other rows keep their columns', (t) => {
  const long = 'x'.repeat(120)
  const rows = [
    ['NAME', 'TYPE'],
    [long, 'secret'],
    ['short', 'public'],
  ]
  t.deepEqual(
    shown(titledTable(rows))
      .split('\n')
      .map((line) => line.replace(/ {2,}/, '|')),
    ['NAME|TYPE', long, '|secret', 'short|public'],
  )
})

test('a JSON document stays as it is on a terminal, and a terminal without a size has 80 columns', (t) => {
  const json = JSON.stringify({ text: `${FILL}${FILL}` })
  t.is(shown(json), json)
  t.is(shown(`${FILL}${FILL}`, 0), shown(`${FILL}${FILL}`))
})
