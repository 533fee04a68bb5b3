import { fc, testProp } from '@fast-check/ava'
import { gcm as nobleGcm } from '@noble/ciphers/aes.js'
import { gcmByBlocks } from '../src/processor/gcm-by-blocks.ts'
import { nobleAesKey } from '../src/noble/aes-key.ts'

const bytes = (minLength: number, maxLength: number) => fc.uint8Array({ minLength, maxLength, size: 'max' })

testProp(
  'AES-GCM built from blocks matches standard AES-GCM and rejects altered input',
  [bytes(16, 16), bytes(8, 256).filter(({ length }) => length !== 12), bytes(0, 40), bytes(0, 100), fc.nat()],
  (t, key, iv, aad, plaintext, at) => {
    const { gcmSeal, gcmOpen } = gcmByBlocks(nobleAesKey(key))
    const sealed = gcmSeal(iv, aad, 16, plaintext)
    t.deepEqual(sealed, nobleGcm(key, iv, aad).encrypt(plaintext))
    t.deepEqual(gcmOpen(iv, aad, 16, sealed), plaintext)
    sealed[at % sealed.length] = (sealed[at % sealed.length] ?? 0) ^ 1
    t.is(gcmOpen(iv, aad, 16, sealed), undefined)
  },
)
