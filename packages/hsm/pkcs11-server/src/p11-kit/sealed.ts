import type { EncryptOutput } from '../output.ts'
import { type FieldCodec, output } from './field-codec.ts'

/**
 * Encrypted or wrapped bytes. For our own module, the HSM's IV or a null string follows. p11-kit cannot return an IV, so its mechanisms
 * never request one.
 */
export const sealed: FieldCodec<EncryptOutput> = {
  text: output.text,
  read: (reader) => {
    const value = output.read(reader)
    const iv = reader.dialect().ofModule ? reader.string() : undefined
    return iv === undefined || typeof value === 'number' ? value : { bytes: value, iv }
  },
  write: (writer, value) => {
    const isUnderNewIv = typeof value === 'object' && 'iv' in value
    output.write(writer, isUnderNewIv ? value.bytes : value)
    if (writer.dialect().ofModule) writer.string(isUnderNewIv ? value.iv : undefined)
  },
}
