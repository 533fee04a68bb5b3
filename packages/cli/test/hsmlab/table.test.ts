import test from 'ava'
import { printable, textTable } from '../../src/hsmlab/table.ts'

test('columns are as wide as their widest cell, whatever its colour or script', (t) => {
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

test('control characters of a label are shown, not carried out', (t) => {
  t.is(printable('a\nb\u001B[2J'), 'a\\x0ab\\x1b[2J')
  t.is(printable('Schlüssel 鍵'), 'Schlüssel 鍵')
})
