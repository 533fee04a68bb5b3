import { fc } from '@fast-check/ava'
import type { CounterKdfField, Mechanism, MechanismParameter } from '@hsmlab/pkcs11'

export const u32 = fc.nat(0xffff_ffff)
export const bytes = fc.uint8Array({ maxLength: 40 })
const tag = <Tag extends MechanismParameter['_tag']>(_tag: Tag) => fc.constant(_tag)

const counterKdfField: fc.Arbitrary<CounterKdfField> = fc.oneof(
  fc.record({ _tag: fc.constant('counter' as const), widthBits: u32, littleEndian: fc.boolean() }),
  fc.record({ _tag: fc.constant('dkm-length' as const), method: u32, widthBits: u32, littleEndian: fc.boolean() }),
  fc.record({ _tag: fc.constant('bytes' as const), value: bytes }),
)

const parameter: fc.Arbitrary<MechanismParameter> = fc.oneof(
  fc.record({ _tag: tag('none') }),
  fc.record({ _tag: tag('iv'), iv: bytes }),
  fc.record({ _tag: tag('pss'), hash: u32, mgf: u32, saltLength: u32 }),
  fc.record({ _tag: tag('oaep'), hash: u32, mgf: u32, source: u32, sourceData: bytes }),
  fc.record({ _tag: tag('gcm'), iv: bytes, aad: bytes, tagBits: u32 }),
  fc.record({ _tag: tag('ctr'), counterBits: u32, counterBlock: bytes }),
  fc.record({ _tag: tag('rsa-aes-wrap'), aesKeyBits: u32, hash: u32, mgf: u32, source: u32, sourceData: bytes }),
  fc.record({ _tag: tag('ecdh'), kdf: u32, sharedData: bytes, publicData: bytes }),
  fc.record({ _tag: tag('eddsa'), prehash: fc.boolean(), context: bytes }),
  fc.record({ _tag: tag('counter-kdf'), prf: u32, fields: fc.array(counterKdfField, { maxLength: 6 }) }),
)

/** Any mechanism with any parameter, including mismatched pairs. */
export const mechanism: fc.Arbitrary<Mechanism> = fc.record({ type: u32, parameter })
