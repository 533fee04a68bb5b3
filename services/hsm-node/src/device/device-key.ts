import * as E from 'fp-ts/lib/Either.js'
import type { Tagged } from '@hsmlab/base'
import type { HasRandom, Nvram, StoreFailure } from '@hsmlab/ports'

const KEY_SIZE = 32

/**
 * The two keys in an HSM's tamper-protected cell. Zeroising destroys `sealingKey`, and with it every secret on the log.
 * The other key remains, so the history can still be verified.
 */
export type DeviceKeys = Readonly<{ macKey: Uint8Array; sealingKey: Uint8Array | undefined }>

export type DeviceKeyFailure = StoreFailure | Tagged<'DeviceKeyMissing'> | Tagged<'DeviceKeyMalformed'>

const isZero = (bytes: Uint8Array): boolean => bytes.every((byte) => byte === 0)

/** Generates the keys of a new HSM. */
export const createDeviceKeys = async (
  cell: Nvram,
  { random }: HasRandom,
): Promise<E.Either<DeviceKeyFailure, DeviceKeys>> => {
  const bytes = random.bytes(2 * KEY_SIZE)
  return E.map(() => ({ macKey: bytes.slice(0, KEY_SIZE), sealingKey: bytes.slice(KEY_SIZE) }))(await cell.write(bytes))
}

export const readDeviceKeys = async (cell: Nvram): Promise<E.Either<DeviceKeyFailure, DeviceKeys>> => {
  const read = await cell.read()
  if (read._tag === 'Left') return read
  const bytes = read.right
  if (bytes === undefined) return E.left({ _tag: 'DeviceKeyMissing' })
  if (bytes.length !== 2 * KEY_SIZE) return E.left({ _tag: 'DeviceKeyMalformed' })
  const sealingKey = bytes.slice(KEY_SIZE)
  return E.right({ macKey: bytes.slice(0, KEY_SIZE), sealingKey: isZero(sealingKey) ? undefined : sealingKey })
}

/**
 * Zeroises the HSM: nothing can open its sealed secrets again. It writes twice, because a cell may keep its previous
 * content.
 */
export const destroySealingKey = async (
  cell: Nvram,
  { macKey, sealingKey }: DeviceKeys,
): Promise<E.Either<StoreFailure, void>> => {
  sealingKey?.fill(0)
  const bytes = new Uint8Array(2 * KEY_SIZE)
  bytes.set(macKey)
  const written = await cell.write(bytes)
  return E.isLeft(written) ? written : cell.write(bytes)
}
