import type { CounterKdfField, MechanismParameter } from '@hsmlab/pkcs11'
import type { ByteReader, ByteWriter } from './bytes.ts'

const PARAMETER_TAGS = [
  'none',
  'iv',
  'pss',
  'oaep',
  'gcm',
  'ctr',
  'rsa-aes-wrap',
  'ecdh',
  'eddsa',
  'counter-kdf',
] as const satisfies ReadonlyArray<MechanismParameter['_tag']>

const FIELD_TAGS = ['counter', 'dkm-length', 'bytes'] as const satisfies ReadonlyArray<CounterKdfField['_tag']>
/** The maximum number of fields of a counter KDF. A request with more is malformed. */
const FIELDS_MAX = 64

const flag = (value: boolean): number => (value ? 1 : 0)

const writeField = (writer: ByteWriter, field: CounterKdfField): void => {
  writer.u8(FIELD_TAGS.indexOf(field._tag))
  switch (field._tag) {
    case 'counter':
      writer.u32(field.widthBits).u8(flag(field.littleEndian))
      return
    case 'dkm-length':
      writer.u32(field.method).u32(field.widthBits).u8(flag(field.littleEndian))
      return
    case 'bytes':
      writer.bytes(field.value)
      return
  }
}

const readField = (reader: ByteReader): CounterKdfField | undefined => {
  const tag = FIELD_TAGS[reader.u8()]
  if (tag === undefined) return undefined
  switch (tag) {
    case 'counter':
      return { _tag: tag, widthBits: reader.u32(), littleEndian: reader.u8() === 1 }
    case 'dkm-length':
      return { _tag: tag, method: reader.u32(), widthBits: reader.u32(), littleEndian: reader.u8() === 1 }
    case 'bytes':
      return { _tag: tag, value: reader.bytes() }
  }
}

const readFields = (reader: ByteReader): ReadonlyArray<CounterKdfField> | undefined => {
  const count = reader.u32()
  const fields: Array<CounterKdfField> = []
  while (fields.length < count) {
    const field = count > FIELDS_MAX ? undefined : readField(reader)
    if (field === undefined) return undefined
    fields.push(field)
  }
  return fields
}

export const writeParameter = (writer: ByteWriter, parameter: MechanismParameter): void => {
  writer.u8(PARAMETER_TAGS.indexOf(parameter._tag))
  switch (parameter._tag) {
    case 'none':
      return
    case 'iv':
      writer.bytes(parameter.iv)
      return
    case 'pss':
      writer.u32(parameter.hash).u32(parameter.mgf).u32(parameter.saltLength)
      return
    case 'oaep':
      writer.u32(parameter.hash).u32(parameter.mgf).u32(parameter.source).bytes(parameter.sourceData)
      return
    case 'gcm':
      writer.bytes(parameter.iv).bytes(parameter.aad).u32(parameter.tagBits)
      return
    case 'ctr':
      writer.u32(parameter.counterBits).bytes(parameter.counterBlock)
      return
    case 'rsa-aes-wrap':
      writer.u32(parameter.aesKeyBits).u32(parameter.hash).u32(parameter.mgf)
      writer.u32(parameter.source).bytes(parameter.sourceData)
      return
    case 'ecdh':
      writer.u32(parameter.kdf).bytes(parameter.sharedData).bytes(parameter.publicData)
      return
    case 'eddsa':
      writer.u8(flag(parameter.prehash)).bytes(parameter.context)
      return
    case 'counter-kdf':
      writer.u32(parameter.prf).u32(parameter.fields.length)
      for (const field of parameter.fields) writeField(writer, field)
      return
  }
}

/** `undefined`: the parameter is malformed. Byte fields are views into the reader's source. */
export const readParameter = (reader: ByteReader): MechanismParameter | undefined => {
  const tag = PARAMETER_TAGS[reader.u8()]
  if (tag === undefined) return undefined
  switch (tag) {
    case 'none':
      return { _tag: tag }
    case 'iv':
      return { _tag: tag, iv: reader.bytes() }
    case 'pss':
      return { _tag: tag, hash: reader.u32(), mgf: reader.u32(), saltLength: reader.u32() }
    case 'oaep':
      return { _tag: tag, hash: reader.u32(), mgf: reader.u32(), source: reader.u32(), sourceData: reader.bytes() }
    case 'gcm':
      return { _tag: tag, iv: reader.bytes(), aad: reader.bytes(), tagBits: reader.u32() }
    case 'ctr':
      return { _tag: tag, counterBits: reader.u32(), counterBlock: reader.bytes() }
    case 'rsa-aes-wrap': {
      const [aesKeyBits, hash, mgf, source] = [reader.u32(), reader.u32(), reader.u32(), reader.u32()]
      return { _tag: tag, aesKeyBits, hash, mgf, source, sourceData: reader.bytes() }
    }
    case 'ecdh':
      return { _tag: tag, kdf: reader.u32(), sharedData: reader.bytes(), publicData: reader.bytes() }
    case 'eddsa':
      return { _tag: tag, prehash: reader.u8() === 1, context: reader.bytes() }
    case 'counter-kdf': {
      const prf = reader.u32()
      const fields = readFields(reader)
      return fields && { _tag: tag, prf, fields }
    }
  }
}
