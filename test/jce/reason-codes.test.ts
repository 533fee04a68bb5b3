import test from 'ava'
import { isReasonCode } from '@hsmlab/pkcs11'
import { filesUnder, read } from '../support/repository.ts'

test('the jar compares only reason codes that exist', (t) => {
  const compared = filesUnder('packages/jce-provider/java').flatMap(
    (path) => read(path).match(/(?<=hasReasonCode\(")[^"]+/g) ?? [],
  )
  t.true(compared.length > 0)
  for (const code of compared) t.true(isReasonCode(code), code)
})
