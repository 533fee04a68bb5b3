import { type CounterKdfField, NO_PARAMETER } from '@hsmlab/pkcs11'
import type { CallMechanism } from '../call-mechanism.ts'
import type { FieldCodec } from './field-codec.ts'
import {
  ctr,
  ecdh,
  form,
  gcm,
  iv,
  mechanism as p11KitMechanism,
  NULL_MECHANISM,
  oaep,
  oaepLabel,
  type Parameter,
  type ParameterForm,
  pss,
  string,
} from './mechanism-codec.ts'
import type { WireReader } from './wire-reader.ts'
import type { WireWriter } from './wire-writer.ts'

const rsaAesWrap = form(
  'rsa-aes-wrap',
  (reader) => ({
    _tag: 'rsa-aes-wrap',
    aesKeyBits: reader.u64(),
    hash: reader.u64(),
    mgf: reader.u64(),
    source: reader.u64(),
    ...oaepLabel(reader),
  }),
  (writer, { aesKeyBits, hash, mgf, source, sourceData }) => {
    for (const value of [aesKeyBits, hash, mgf, source]) writer.u64(value)
    writer.string(sourceData)
  },
)

const eddsa = form(
  'eddsa',
  (reader) => ({ _tag: 'eddsa', prehash: reader.u8() !== 0, context: string(reader) }),
  (writer, { prehash, context }) => {
    writer.u8(prehash ? 1 : 0)
    writer.string(context)
  },
)

const FIELDS_MAX = 64
/** The kinds of fields of the counter KDF. The first byte of a field is its index here. */
export const FIELD_TAGS: ReadonlyArray<CounterKdfField['_tag']> = ['counter', 'dkm-length', 'bytes']

const readField = (reader: WireReader): CounterKdfField => {
  const tag = FIELD_TAGS[reader.u8()]
  if (tag === undefined) reader.malformed()
  if (tag === 'counter') return { _tag: tag, widthBits: reader.u64(), littleEndian: reader.u8() !== 0 }
  if (tag !== 'dkm-length') return { _tag: 'bytes', value: string(reader) }
  return { _tag: tag, method: reader.u64(), widthBits: reader.u64(), littleEndian: reader.u8() !== 0 }
}

const writeField = (writer: WireWriter, field: CounterKdfField): void => {
  writer.u8(FIELD_TAGS.indexOf(field._tag))
  if (field._tag === 'bytes') return writer.string(field.value)
  if (field._tag === 'dkm-length') writer.u64(field.method)
  writer.u64(field.widthBits)
  return writer.u8(field.littleEndian ? 1 : 0)
}

const counterKdf = form(
  'counter-kdf',
  (reader) => {
    const prf = reader.u64()
    const count = reader.u32()
    if (count > FIELDS_MAX) reader.malformed()
    const fields: CounterKdfField[] = []
    while (fields.length < count && !reader.failed()) fields.push(readField(reader))
    return { _tag: 'counter-kdf', prf, fields }
  },
  (writer, { prf, fields }) => {
    writer.u64(prf)
    writer.u32(fields.length)
    for (const field of fields) writeField(writer, field)
  },
)

/** The parameter types of our own module. The wire tag is the index in this list, and index 0 is a null pointer. */
export const FORMS: ReadonlyArray<readonly [Parameter['_tag'], ParameterForm]> = [
  ['none', { read: () => NO_PARAMETER, write: () => undefined }],
  ['iv', iv],
  ['pss', pss],
  ['oaep', oaep],
  ['ctr', ctr],
  ['gcm', gcm],
  ['rsa-aes-wrap', rsaAesWrap],
  ['ecdh', ecdh],
  ['eddsa', eddsa],
  ['counter-kdf', counterKdf],
]

const read = (reader: WireReader): CallMechanism | undefined => {
  const type = reader.u32()
  if (type === NULL_MECHANISM) return undefined
  const known = FORMS[reader.u8()]
  if (known === undefined) reader.malformed()
  return { type, parameter: known?.[1].read(reader) ?? NO_PARAMETER, returnsParameter: true }
}

const write = (writer: WireWriter, value: CallMechanism | undefined): void => {
  writer.u32(value === undefined ? NULL_MECHANISM : value.type)
  if (value === undefined) return
  const place = FORMS.findIndex(([tag]) => tag === value.parameter._tag)
  writer.u8(Math.max(place, 0))
  FORMS[place]?.[1].write(writer, value.parameter)
}

/** The mechanism of a call, in the encoding of our own module or of p11-kit. */
export const mechanism: FieldCodec<CallMechanism | undefined> = {
  text: p11KitMechanism.text,
  read: (reader) => (reader.dialect().ofModule ? read(reader) : p11KitMechanism.read(reader)),
  write: (writer, value) => (writer.dialect().ofModule ? write(writer, value) : p11KitMechanism.write(writer, value)),
}
