import type { MechanismInfo } from '@hsmlab/crypto'
import type { LibraryInfo, SessionInfo, SlotInfo, TokenInfo } from '../infos.ts'
import { type FieldCodec, listedSlot, padded, ulong, version } from './field-codec.ts'

/** Codecs for responses with several fields: the PKCS#11 structures, field by field. */

export const nothing: FieldCodec<void> = { text: '', read: () => undefined, write: () => undefined }

/** The fields are sent in the order in which they are given. */
const structure = <A extends object>(letters: { readonly [Name in keyof A]: FieldCodec<A[Name]> }): FieldCodec<A> => {
  const fields = Object.entries<FieldCodec<unknown>>(letters)
  return {
    text: fields.map(([, { text }]) => text).join(''),
    read: (reader) => Object.fromEntries(fields.map(([name, letter]) => [name, letter.read(reader)])) as A,
    write: (writer, value) => {
      for (const [name, letter] of fields) letter.write(writer, value[name as keyof A])
    },
  }
}

const string16 = padded(16)
const string32 = padded(32)
const string64 = padded(64)

export const libraryInfo = structure<LibraryInfo>({
  cryptokiVersion: version,
  manufacturerId: string32,
  flags: ulong,
  libraryDescription: string32,
  libraryVersion: version,
})

export const slotInfo = structure<SlotInfo>({
  slotDescription: string64,
  manufacturerId: string32,
  flags: ulong,
  hardwareVersion: version,
  firmwareVersion: version,
})

export const tokenInfo = structure<TokenInfo>({
  label: string32,
  manufacturerId: string32,
  model: string16,
  serialNumber: string16,
  flags: ulong,
  maxSessionCount: ulong,
  sessionCount: ulong,
  maxRwSessionCount: ulong,
  rwSessionCount: ulong,
  maxPinLength: ulong,
  minPinLength: ulong,
  totalPublicMemory: ulong,
  freePublicMemory: ulong,
  totalPrivateMemory: ulong,
  freePrivateMemory: ulong,
  hardwareVersion: version,
  firmwareVersion: version,
  utcTime: string16,
})

export const mechanismInfo = structure<MechanismInfo>({ minKeySize: ulong, maxKeySize: ulong, flags: ulong })

export const sessionInfo = structure<SessionInfo>({
  slotId: listedSlot,
  state: ulong,
  flags: ulong,
  deviceError: ulong,
})

export const keyPair = structure<Readonly<{ publicKey: number; privateKey: number }>>({
  publicKey: ulong,
  privateKey: ulong,
})
