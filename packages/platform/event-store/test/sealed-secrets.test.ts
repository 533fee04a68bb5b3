import test from 'ava'
import { quickEngine } from '@hsmlab/crypto/testing'
import { seededRandom } from '@hsmlab/ports/memory'
import { sealedSecrets } from '../src/sealed-secrets.ts'
import { macKey, payload } from './fixture.ts'

test('a secret is sealed with a fresh nonce, and opens only with its name, purpose and root key', (t) => {
  const random = seededRandom('secrets')
  const env = { random, engine: quickEngine({ random }) }
  const secrets = sealedSecrets(env, macKey, 'kms')
  const sealed = secrets.seal('one', payload('secret'))
  t.notDeepEqual(secrets.seal('one', payload('secret')), sealed)
  t.deepEqual(sealedSecrets(env, macKey, 'kms').open('one', sealed), payload('secret'))
  t.is(secrets.open('two', sealed), undefined)
  t.is(sealedSecrets(env, macKey, 's3').open('one', sealed), undefined)
  t.is(sealedSecrets(env, new Uint8Array(32), 'kms').open('one', sealed), undefined)
})
