import test from 'ava'
import { memoryKms } from './support/memory-kms.ts'

const GUEST = '444455556666'

test('the empty second constraint that Terraform sends is ignored', async (t) => {
  const { ask, newKey, close } = await memoryKms()
  const KeyId = await newKey()
  const Constraints = { EncryptionContextEquals: {}, EncryptionContextSubset: { team: 'a' } }
  await ask('CreateGrant', {
    KeyId,
    GranteePrincipal: `arn:aws:iam::${GUEST}:root`,
    Operations: ['Encrypt'],
    Constraints,
  })
  const encrypt = (EncryptionContext: object) =>
    ask('Encrypt', { KeyId, Plaintext: Uint8Array.of(1), EncryptionContext }, GUEST)
  await t.notThrowsAsync(encrypt({ team: 'a', order: '7' }))
  await t.throwsAsync(encrypt({ team: 'b' }), { message: 'Encrypt is refused' })
  await t.throwsAsync(encrypt({}), { message: 'Encrypt is refused' })
  await close()
})
