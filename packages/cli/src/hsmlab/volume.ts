import { once } from 'node:events'
import type { Readable, Writable } from 'node:stream'
import * as E from 'fp-ts/lib/Either.js'
import { type ControlClient, type InstanceAddress, withControl } from '@hsmlab/adapter-node/local'
import type { Base64 } from '@hsmlab/base'
import type { Problem } from '@hsmlab/operator-api'
import { EXIT, type ExitCode, type Outcome, commandResult } from './outcome.ts'

/** Each call transfers at most one block. */
const BLOCK_BYTES = 524_288
/** Uses Node's Base64 codec, because the portable codec of @hsmlab/event-sourcing is ten times slower. */
const encoded = (bytes: Buffer): Base64 => bytes.toString('base64') as Base64

/** Limits JSON output, which must be held in memory as a whole. */
const JSON_BYTES_MAX = 16 * 1024 ** 2

export type VolumePlace = Readonly<{ volumeId: string; offset: number }>

/** Splits a range at block boundaries. */
function* piecesOf(from: number, to: number): Generator<Readonly<{ offset: number; length: number }>> {
  for (let offset = from; offset < to;) {
    const end = Math.min((Math.floor(offset / BLOCK_BYTES) + 1) * BLOCK_BYTES, to)
    yield { offset, length: end - offset }
    offset = end
  }
}

const beyond = (bytes: number): E.Either<Problem, never> =>
  E.left({ code: 'BeyondTheEnd', message: `The volume has ${bytes} bytes.` })

/** Passes the bytes of a range to `take`, in order. Without `length`, it reads to the end of the volume. */
const readRange = async (
  control: ControlClient,
  { volumeId, offset }: VolumePlace,
  length: number | undefined,
  take: (bytes: Uint8Array) => Promise<unknown>,
): Promise<E.Either<Problem, number>> => {
  const size = await control.call('volumeSize', { volumeId })
  if (E.isLeft(size)) return size
  const { bytes: total } = size.right
  const end = length === undefined ? total : offset + length
  if (offset > total || end > total) return beyond(total)
  for (const piece of piecesOf(offset, end)) {
    const read = await control.call('readVolume', { volumeId, ...piece })
    if (E.isLeft(read)) return read
    await take(Buffer.from(read.right.bytes, 'base64'))
  }
  return E.right(end - offset)
}

/** Implements `hsmlab volume read`: prints the raw bytes of a volume. */
export const readVolume = (
  instance: InstanceAddress,
  place: VolumePlace,
  length: number | undefined,
  output: Writable,
): Promise<E.Either<Problem, ExitCode>> =>
  withControl(instance, async (control): Promise<E.Either<Problem, ExitCode>> => {
    const take = async (bytes: Uint8Array): Promise<void> => {
      if (!output.write(bytes)) await once(output, 'drain')
    }
    return E.map(() => EXIT.done)(await readRange(control, place, length, take))
  })

/** Implements `hsmlab volume read --json`, with the bytes in Base64. */
export const readVolumeJson = (
  instance: InstanceAddress,
  place: VolumePlace,
  length: number | undefined,
): Promise<Outcome> =>
  withControl(instance, async (control): Promise<Outcome> => {
    const size = await control.call('volumeSize', { volumeId: place.volumeId })
    if (E.isLeft(size)) return size
    if ((length ?? size.right.bytes - place.offset) > JSON_BYTES_MAX) {
      const message = `--json shows up to ${JSON_BYTES_MAX} bytes: set --length, or leave out --json.`
      return E.left({ code: 'TooLong', message })
    }
    const chunks: Uint8Array[] = []
    const read = await readRange(control, place, length, async (bytes) => chunks.push(bytes))
    if (E.isLeft(read)) return read
    return E.right(commandResult({ ...place, length: read.right, bytes: encoded(Buffer.concat(chunks)) }, ''))
  })

/** Splits the input into chunks that end at block boundaries. */
async function* inBlocks(
  input: AsyncIterable<Uint8Array>,
  from: number,
): AsyncGenerator<Readonly<{ offset: number; bytes: Buffer }>> {
  let offset = from
  let waiting: Uint8Array[] = []
  let size = 0
  const room = (): number => BLOCK_BYTES - (offset % BLOCK_BYTES)
  for await (const chunk of input) {
    let rest = chunk
    while (rest.length > 0) {
      const taken = rest.subarray(0, room() - size)
      waiting.push(taken)
      size += taken.length
      rest = rest.subarray(taken.length)
      if (size < room()) continue
      yield { offset, bytes: Buffer.concat(waiting) }
      offset += size
      ;[waiting, size] = [[], 0]
    }
  }
  if (size > 0) yield { offset, bytes: Buffer.concat(waiting) }
}

/** Implements `hsmlab volume write`: writes all of `input` to a volume. The bytes are on disk when it resolves. */
export const writeVolume = (instance: InstanceAddress, place: VolumePlace, input: Readable): Promise<Outcome> =>
  withControl(instance, async (control): Promise<Outcome> => {
    const { volumeId, offset } = place
    const size = await control.call('volumeSize', { volumeId })
    if (E.isLeft(size)) return size
    if (offset > size.right.bytes) return beyond(size.right.bytes)
    let written = 0
    for await (const { offset: at, bytes } of inBlocks(input, offset)) {
      const done = await control.call('writeVolume', { volumeId, offset: at, bytes: encoded(bytes) })
      if (E.isLeft(done)) {
        const { code, message } = done.left
        return E.left({ code, message: `${message} ${written} bytes were written before.` })
      }
      written += bytes.length
    }
    return E.right(commandResult({ ...place, written }, `Wrote ${written} bytes to ${volumeId}.`))
  })
