import test from 'ava'
import { utf8Bytes } from '@hsmlab/event-sourcing'
import { CKR } from '@hsmlab/pkcs11'
import { DIALECTS, MODULE_GENERATION } from '../../src/p11-kit/dialect.ts'
import { readReport } from '../../src/p11-kit/reported-refusal.ts'
import { createWireReader } from '../../src/p11-kit/wire-reader.ts'
import { createWireWriter } from '../../src/p11-kit/wire-writer.ts'

/** Decodes a report and returns its log line. */
const lineOf = (name: string, code: number, reason: string): string => {
  const [dialect] = DIALECTS[MODULE_GENERATION]
  const [writer, reader] = [createWireWriter(), createWireReader()]
  writer.begin(dialect)
  writer.string(utf8Bytes(name))
  writer.u64(code)
  writer.string(utf8Bytes(reason))
  const body = writer.finish()
  reader.reset(body, 0, body.length, dialect)
  const report = readReport(reader)
  return report === 'malformed' ? report : `${report.name}: ${report.refusal._tag}: ${report.refusal.message}`
}

test('a report from the module becomes a one-line refusal of the named function', (t) => {
  t.is(lineOf('C_Sign', CKR.CKR_ARGUMENTS_BAD, 'one\ntwo'), 'C_Sign: CKR_ARGUMENTS_BAD: one two')
})

test('a report needs a PKCS#11 function, an error code, and a reason of at most 1,024 bytes', (t) => {
  t.is(lineOf('toString', CKR.CKR_ARGUMENTS_BAD, 'why'), 'malformed')
  t.is(lineOf('C_Sign', CKR.CKR_OK, 'why'), 'malformed')
  t.is(lineOf('C_Sign', CKR.CKR_ARGUMENTS_BAD, ''), 'malformed')
  t.is(lineOf('C_Sign', CKR.CKR_ARGUMENTS_BAD, 'x'.repeat(1_025)), 'malformed')
})
