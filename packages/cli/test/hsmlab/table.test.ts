import test from 'ava'
import { colourFor } from '../../src/hsmlab/colour.ts'
import { textTable } from '../../src/hsmlab/table.ts'
import { terminalText } from '../../src/hsmlab/write-text.ts'

test('a column is as wide as its widest cell, regardless of colours and writing system', (t) => {
  const rows = [
    ['zone', 'HSM', 'state'],
    [colourFor(true, {}).bad('us-east-1a'), '鍵', 'ACTIVE'],
    ['b', '', ''],
  ]
  t.is(
    terminalText(textTable(rows, '  ')),
    ['  zone        HSM  state', '  \u001B[31mus-east-1a\u001B[0m  鍵   ACTIVE', '  b'].join('\n'),
  )
  t.is(textTable([]), '')
})

test('control characters in a label are escaped', (t) => {
  t.is(textTable([['a\nb\u001B[31m', 'c']]), 'a\\u{a}b\\u{1b}[31m  c')
  t.is(terminalText('Schlüssel 鍵\u001B[31m\n'), 'Schlüssel 鍵\\u{1b}[31m\n')
})
