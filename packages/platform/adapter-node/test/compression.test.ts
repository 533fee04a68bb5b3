import test from 'ava'
import { gzipCompression } from '../src/compression.ts'

const { gzip, gunzipEach } = gzipCompression
const NOTHING = new Uint8Array(0)

test('members that are unpacked together keep their boundaries, also empty and long ones', async (t) => {
  const texts = ['one', '', 'ü'.repeat(300_000), 'two\nlines']
  const members = await Promise.all(texts.map((text) => gzip(Buffer.from(text))))
  const unpacked = await gunzipEach([NOTHING, ...members.slice(0, 2), NOTHING, ...members.slice(2)])
  t.deepEqual(
    unpacked.map((bytes) => Buffer.from(bytes).toString()),
    ['', ...texts.slice(0, 2), '', ...texts.slice(2)],
  )
  t.is((await gunzipEach([NOTHING]))[0]?.length, 0)
})

test('a member that is cut, is not gzip, or hides a second one is refused', async (t) => {
  const member = await gzip(Buffer.from('one'))
  for (const bad of [member.subarray(0, -1), Buffer.from('not gzip'), Buffer.concat([member, member])])
    await t.throwsAsync(gunzipEach([member, bad, member]))
})
