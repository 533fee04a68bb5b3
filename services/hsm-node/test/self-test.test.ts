import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { quickEngine } from '@hsmlab/crypto/testing'
import { refuse } from '@hsmlab/pkcs11'
import { seededRandom } from '@hsmlab/ports/memory'
import { passesSelfTest } from '../src/device/self-test.ts'

const engine = quickEngine({ random: seededRandom(1) })

test('a working crypto processor passes its self-test, and a faulty one fails it', (t) => {
  t.true(passesSelfTest({ engine }))
  t.false(passesSelfTest({ engine: { ...engine, digest: () => E.right(new Uint8Array(32)) } }))
  t.false(passesSelfTest({ engine: { ...engine, digest: () => refuse('CKR_DEVICE_ERROR', 'It is broken.') } }))
})
