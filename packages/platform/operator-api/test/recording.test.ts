import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import { fingerprintOf, hasFingerprint } from '../src/calls/ciphertext-fingerprint.ts'
import { LOCAL_LINE_SIZE_MAX } from '../src/wire/line-reader.ts'
import { recordingPage, wholeRecording } from '../src/methods/recording-methods.ts'

test('a fingerprint finds the last 16 bytes of a ciphertext at any offset', (t) => {
  const tail = 'aa23456789abcdef'
  const fingerprint = fingerprintOf(utf8Bytes(`header${tail}`)) ?? t.fail()
  t.regex(fingerprint, /^6161[\da-f]{16}$/)
  for (const text of [tail, `${tail}.`, 'a'.repeat(40) + tail]) t.true(hasFingerprint(utf8Bytes(text), fingerprint))
  for (const text of ['', tail.slice(0, -1), tail.replace('f', '.')])
    t.false(hasFingerprint(utf8Bytes(text), fingerprint))
  t.is(fingerprintOf(new Uint8Array(15)), undefined)
})

test('each page of a recording with long object names fits a line', async (t) => {
  const call = { api: 'aws', name: 's3:GetObject', atMicros: 0, object: '€'.repeat(1000) } as const
  const recording = { calls: Array.from({ length: 600 }, (_, nth) => ({ ...call, nth })), dropped: 0 }
  const read = await wholeRecording(async ({ from }) => {
    const page = recordingPage(recording, from)
    t.true(utf8Bytes(JSON.stringify(page)).length < LOCAL_LINE_SIZE_MAX)
    return E.right(page)
  })
  t.deepEqual(read, E.right(recording))
})
