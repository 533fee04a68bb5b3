import test from 'ava'
import { printable, textTable } from '../../src/hsmlab/table.ts'

test('a column is as wide as its widest cell, regardless of colours and writing system', (t) => {
  const rows = [
    ['zone', 'HSM', 'state'],
    ['\u001B[31mus-east-1a\u001B[39m', '鍵', 'ACTIVE'],
    ['b', '', ''],
  ]
  t.is(
    textTable(rows, '  '),
    ['  zone        HSM  state', '  \u001B[31mus-east-1a\u001B[39m  鍵   ACTIVE', '  b'].join('\n'),
  )
  t.is(textTable([]), '')
})

test('control characters in a label are escaped', (t) => {
  t.is(printable('a\nb\u001B[2J'), 'a\\x0ab\\x1b[2J')
  t.is(printable('Schlüssel 鍵'), 'Schlüssel 鍵')
})
