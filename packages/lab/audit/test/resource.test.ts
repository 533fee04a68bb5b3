import test from 'ava'
import { ofItem } from '../src/resources/resource.ts'

test('two KMS keys of a key store compare as equal, whichever HSM has generated them', (t) => {
  const fieldsOf = (handle: string, spec: string) =>
    ofItem({ kind: 'kms-key', id: 'a key', fields: { spec, 'hsm-key': handle } })?.fields
  t.deepEqual(fieldsOf('0x1', 'SYMMETRIC_DEFAULT'), fieldsOf('0x2', 'SYMMETRIC_DEFAULT'))
  t.notDeepEqual(fieldsOf('0x1', 'SYMMETRIC_DEFAULT'), fieldsOf('0x1', 'HMAC_256'))
})
