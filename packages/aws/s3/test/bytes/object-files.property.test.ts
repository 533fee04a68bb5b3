import { fc, testProp } from '@fast-check/ava'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { quickEngine } from '@hsmlab/crypto/testing'
import { memoryFiles, memoryLogger, seededRandom } from '@hsmlab/ports/memory'
import { CHUNK_BYTES } from '../../src/bytes/chunk-form.ts'
import { objectFiles, type StoredBytes } from '../../src/bytes/object-files.ts'
import { startChecksum } from '../support/checksums.ts'

const random = seededRandom(20_261_224)
const engine = quickEngine({ random })
const [KEY, OUTER] = [random.bytes(32), random.bytes(32)]

const open = () => {
  const files = memoryFiles()
  return { files, objects: objectFiles({ files, engine, logger: memoryLogger(), startChecksum }) }
}

async function* inParts(bytes: Uint8Array, size: number): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size)
}

const right = <A>(either: E.Either<unknown, A>): A => {
  if (E.isLeft(either)) throw new Error(JSON.stringify(either.left))
  return either.right
}

type Objects = ReturnType<typeof open>['objects']
const stored = async (objects: Objects, bytes: Uint8Array, keys = [KEY], size = 40_000): Promise<StoredBytes> =>
  right(await objects.store(inParts(bytes, size), keys, () => undefined))
const read = async (objects: Objects, pieces: ReadonlyArray<StoredBytes>, from: number, to: number, keys = [KEY]) => {
  const parts: Uint8Array[] = []
  for await (const part of right(await objects.read(pieces, keys, from, to))) parts.push(part)
  return new Uint8Array(Buffer.concat(parts))
}

/** Sizes near chunk boundaries. */
const size = fc.oneof(
  fc.integer({ min: 0, max: 3 }),
  fc.integer({ min: -2, max: 2 }).map((more) => CHUNK_BYTES + more),
  fc.integer({ min: -2, max: 2 }).map((more) => 2 * CHUNK_BYTES + more),
)
const part = fc.constantFrom(1000, 40_000, CHUNK_BYTES, 3 * CHUNK_BYTES)
const share = fc.double({ min: 0, max: 1, noNaN: true })

testProp(
  'any stored range is read back, with one or two encryption layers and from one or several files',
  [fc.array(size, { minLength: 1, maxLength: 3 }), part, share, share, fc.boolean()],
  async (t, sizes, partSize, one, other, hasLayers) => {
    const { objects } = open()
    const keys = hasLayers ? [KEY, OUTER] : [KEY]
    const all = sizes.map((length) => random.bytes(length))
    const pieces: StoredBytes[] = []
    for (const bytes of all) pieces.push(await stored(objects, bytes, keys, partSize))
    const whole = new Uint8Array(Buffer.concat(all))
    const [from = 0, to = 0] = [one, other].map((at) => Math.round(at * whole.length)).sort((a, b) => a - b)
    // `deepEqual` is slow for large buffers.
    t.is(Buffer.compare(await read(objects, pieces, from, to, keys), whole.slice(from, to)), 0)
  },
  { numRuns: 20 },
)

test('reordered chunks, chunks of another file and truncated files are rejected', async (t) => {
  const { files, objects } = open()
  const bytes = random.bytes(3 * CHUNK_BYTES)
  const [first, second] = [await stored(objects, bytes), await stored(objects, bytes)]
  const [id = '', otherId = ''] = [first.file, second.file]
  const good = files.kept.get(id) ?? new Uint8Array(0)
  const sealed = CHUNK_BYTES + 16
  const chunk = (index: number): Uint8Array => good.subarray(index * sealed, (index + 1) * sealed)
  const harm = {
    order: Buffer.concat([chunk(1), chunk(0), chunk(2)]),
    end: Buffer.concat([chunk(0), chunk(1)]),
    file: files.kept.get(otherId) ?? new Uint8Array(0),
    bit: good.map((byte, i) => (i === 2 * sealed + 5 ? byte ^ 1 : byte)),
  }
  for (const [name, harmed] of Object.entries(harm)) {
    files.kept.set(id, harmed)
    await t.throwsAsync(read(objects, [first], 0, bytes.length), undefined, name)
    const size = name === 'end' ? 2 * CHUNK_BYTES : bytes.length
    await t.throwsAsync(read(objects, [{ file: id, size }], 0, size), undefined, name)
  }
  files.kept.set(id, good)
  t.is(Buffer.compare(await read(objects, [first], 0, bytes.length), bytes), 0)
})

test('a file that is dropped during a read is removed only after the read', async (t) => {
  const { files, objects } = open()
  const bytes = random.bytes(2 * CHUNK_BYTES)
  const piece = await stored(objects, bytes)
  const reading = right(await objects.read([piece], [KEY], 0, bytes.length))
  objects.drop([piece.file ?? ''])
  t.is(files.kept.size, 1)
  let size = 0
  for await (const found of reading) size += found.length
  t.is(size, bytes.length)
  await objects.close()
  t.is(files.kept.size, 0)
})

test('a full disk or a disconnected client leaves no file behind', async (t) => {
  const { files, objects } = open()
  const fillDisk = (): undefined => {
    files.fail({ _tag: 'StoreFull' })
  }
  t.like(await objects.store(inParts(random.bytes(10), 10), [KEY], fillDisk), { left: { _tag: 'StoreFull' } })
  files.fail(undefined)
  async function* broken(): AsyncGenerator<Uint8Array> {
    yield random.bytes(10)
    throw new Error('the client is gone')
  }
  await t.throwsAsync(
    objects.store(broken(), [KEY], () => undefined),
    { message: 'the client is gone' },
  )
  t.is(files.kept.size, 0)
})
