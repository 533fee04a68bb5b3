import * as E from 'fp-ts/lib/Either.js'
import { decideGenerateKey, decideGenerateKeyPair, ONE_PAIR, oneKey } from '@hsmlab/domain/hsm'
import { findView, NO_KEY } from './find-operations.ts'
import { createKeys, type NewKeys } from '../keys/keep-keys.ts'
import { makeKeyPair, makeSecretKey } from '../keys/make-key.ts'
import type { UnsealedKey } from '../keys/masking-key.ts'
import type { Handler } from './handler.ts'
import { stampNow } from '../keys/stamp-now.ts'

const generated = (key: UnsealedKey): NewKeys => ({
  keys: [key],
  sessionEvent: (session) => ({ type: 'SessionKeyGenerated', session, handle: key.handle }),
  decide: (state, command, mask) => decideGenerateKey(state, command, mask(key)),
})

const uniformPair = (publicKey: UnsealedKey, privateKey: UnsealedKey): NewKeys => ({
  keys: [publicKey, privateKey],
  sessionEvent: (session) => ({
    type: 'SessionKeyPairGenerated',
    session,
    publicHandle: publicKey.handle,
    privateHandle: privateKey.handle,
  }),
  decide: (state, command, mask) => decideGenerateKeyPair(state, command, mask(publicKey), mask(privateKey)),
})

/** A pair of a token key and a session key is recorded as two single keys, because each event for a pair has only one kind. */
const generatedPair = (keys: readonly [UnsealedKey, UnsealedKey]): NewKeys => {
  const [publicKey, privateKey] = keys
  if (publicKey.fixed.CKA_TOKEN === privateKey.fixed.CKA_TOKEN) return uniformPair(publicKey, privateKey)
  const [tokenKey, sessionKey] = privateKey.fixed.CKA_TOKEN ? [privateKey, publicKey] : keys
  return { keys, sessionEvent: generated(sessionKey).sessionEvent, decide: generated(tokenKey).decide }
}

export const generateKey: Handler<'generateKey'> = async (core, session, request) => {
  const done = await createKeys(core, session, request, {
    event: 'KeyGenerated',
    more: oneKey('CKO_SECRET_KEY'),
    make: () => {
      const stamp = stampNow(core)
      return E.isLeft(stamp) ? stamp : E.map(generated)(makeSecretKey(core, session, request, stamp.right))
    },
  })
  if (E.isLeft(done)) return done
  const [key] = done.right.map((handle) => findView(core, session, handle))
  return key === undefined ? NO_KEY : E.right({ key })
}

export const generateKeyPair: Handler<'generateKeyPair'> = async (core, session, request) => {
  const done = await createKeys(core, session, request, {
    event: 'KeyPairGenerated',
    more: ONE_PAIR,
    make: async () => {
      const stamp = stampNow(core)
      return E.isLeft(stamp) ? stamp : E.map(generatedPair)(await makeKeyPair(core, session, request, stamp.right))
    },
  })
  if (E.isLeft(done)) return done
  const [publicKey, privateKey] = done.right.map((handle) => findView(core, session, handle))
  return publicKey === undefined || privateKey === undefined ? NO_KEY : E.right({ publicKey, privateKey })
}
