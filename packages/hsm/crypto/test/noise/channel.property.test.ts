import test from 'ava'
import { fc, testProp } from '@fast-check/ava'
import { type Channel, channel, type ChannelEnv, FRAME_OVERHEAD_BYTES } from '../../src/index.ts'
import { nobleEngine } from '../../src/noble/index.ts'
import { seededRandom } from '../seeded-random.ts'

const primitives = nobleEngine({ random: seededRandom('channel') })
const keys = { sendKey: new Uint8Array(32).fill(1), receiveKey: new Uint8Array(32).fill(2) }
const mirrored = { sendKey: keys.receiveKey, receiveKey: keys.sendKey }
/** FNV-1a, which changes with every flipped bit. */
const checksum = (bytes: Uint8Array, start: number): number =>
  bytes.reduce((sum, byte) => Math.imul(sum ^ byte, 16_777_619) >>> 0, start)
const KINDS = {
  encrypted: { engine: primitives, bus: {} },
  'in one process': { engine: primitives, bus: { inProcessChecksum: checksum } },
} satisfies Record<string, ChannelEnv>

const plaintext = fc.uint8Array({ maxLength: 40, size: 'max' })

for (const [kind, env] of Object.entries(KINDS)) {
  const ends = (): readonly [Channel, Channel] => [channel(env, keys), channel(env, mirrored)]

  testProp(
    `${kind}: the receiver opens the sender's frames even if some are lost`,
    [fc.array(fc.tuple(plaintext, fc.boolean()), { minLength: 1 })],
    (t, sent) => {
      const [near, far] = ends()
      for (const [message, isLost] of sent) {
        const frame = near.seal(message)
        t.is(frame.length, message.length + FRAME_OVERHEAD_BYTES)
        if (!isLost) t.deepEqual(far.open(frame), message)
      }
    },
  )

  testProp(`${kind}: a frame can reserve space for a header`, [plaintext, fc.nat(20)], (t, message, before) => {
    const [near, far] = ends()
    const frame = near.seal(message, Uint8Array.of(7), before)
    t.deepEqual([...frame.subarray(0, before)], Array<number>(before).fill(0))
    t.deepEqual(far.open(frame.subarray(before), Uint8Array.of(7)), message)
  })

  testProp(
    `${kind}: in any order of delivery a frame opens once, and never after a later one`,
    [fc.array(fc.nat({ max: 9 }), { minLength: 1, maxLength: 30 })],
    (t, order) => {
      const [near, far] = ends()
      const frames = Array.from({ length: 10 }, (_, i) => near.seal(Uint8Array.of(i)))
      let highest = -1
      for (const i of order) {
        const opened = far.open(frames[i]!)
        t.deepEqual(opened, i > highest ? Uint8Array.of(i) : undefined)
        highest = Math.max(highest, i)
      }
    },
  )

  testProp(
    `${kind}: random bytes never open and do not affect the channel`,
    [fc.array(fc.uint8Array({ maxLength: 60, size: 'max' }))],
    (t, garbage) => {
      const [near, far] = ends()
      for (const bytes of garbage) t.is(far.open(bytes), undefined)
      t.deepEqual(far.open(near.seal(Uint8Array.of(1))), Uint8Array.of(1))
    },
  )

  testProp(
    `${kind}: a frame with any bit changed does not open`,
    [plaintext, fc.nat(), fc.nat({ max: 7 })],
    (t, message, at, bit) => {
      const [near, far] = ends()
      const frame = near.seal(message)
      const altered = Uint8Array.from(frame)
      const index = at % frame.length
      altered[index] = altered[index]! ^ (1 << bit)
      t.is(far.open(altered), undefined)
      t.deepEqual(far.open(frame), message)
    },
  )

  test(`${kind}: a forged high counter does not block later frames`, (t) => {
    const [near, far] = ends()
    const forged = near.seal(Uint8Array.of(1))
    forged[1] = 200
    t.is(far.open(forged), undefined)
    t.deepEqual(far.open(near.seal(Uint8Array.of(2))), Uint8Array.of(2))
  })

  test(`${kind}: a frame does not open at the end that sealed it, nor under other associated data`, (t) => {
    const [near, far] = ends()
    const frame = near.seal(Uint8Array.of(1), Uint8Array.of(7))
    t.is(near.open(frame), undefined)
    t.is(far.open(frame), undefined)
    t.deepEqual(far.open(frame, Uint8Array.of(7)), Uint8Array.of(1))
  })
}

testProp(
  'an encrypted channel refuses a clear frame, although it is made with the same keys',
  [plaintext],
  (t, message) => {
    const far = channel(KINDS.encrypted, mirrored)
    t.is(far.open(channel(KINDS['in one process'], keys).seal(message)), undefined)
    t.deepEqual(far.open(channel(KINDS.encrypted, keys).seal(message)), message)
  },
)

test('only a frame inside one process contains its plaintext', (t) => {
  const message = new Uint8Array(16).fill(7)
  const contains = (env: ChannelEnv) => channel(env, keys).seal(message).join().includes(message.join())
  t.deepEqual([contains(KINDS.encrypted), contains(KINDS['in one process'])], [false, true])
})
