import test from 'ava'
import { utf8Bytes } from '@hsmlab/base'
import { CKR } from '@hsmlab/pkcs11'
import { DIALECTS } from '../../src/p11-kit/dialect.ts'
import { readReport } from '../../src/p11-kit/reported-refusal.ts'
import { createWireReader } from '../../src/p11-kit/wire-reader.ts'
import { createWireWriter } from '../../src/p11-kit/wire-writer.ts'

const [dialect] = DIALECTS[0]

const reportOf = (name: string): ReturnType<typeof readReport> => {
  const writer = createWireWriter()
  writer.begin(dialect)
  writer.string(utf8Bytes(name))
  writer.u64(CKR.CKR_ARGUMENTS_BAD)
  writer.string(utf8Bytes('NTE_BAD_FLAGS'))
  const [bytes, reader] = [writer.finish(), createWireReader()]
  reader.reset(bytes, 0, bytes.length, dialect)
  return readReport(reader)
}

test('a report may name a function of the key storage provider, but no arbitrary text', (t) => {
  t.like(reportOf('NCryptSignHash'), { name: 'NCryptSignHash', refusal: { _tag: 'CKR_ARGUMENTS_BAD' } })
  for (const name of ['NCrypt', 'NCryptSign\nHash', `NCrypt${'x'.repeat(27)}`, 'Other'])
    t.is(reportOf(name), 'malformed')
})
