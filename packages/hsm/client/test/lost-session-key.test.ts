import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { KeyHandle } from '@hsmlab/domain'
import type { Application, ClientResult } from '../src/api.ts'
import { refuse } from './scripted/scripted-api.ts'
import { MECHANISM, placeKey, right, script } from './scripted/scripts.ts'
import { clusterWithKey, makeKey, signerOf, signWith } from './scripted/with-key.ts'

type Use = (application: Application, key: KeyHandle, token: KeyHandle) => ClientResult<unknown>
const BYTES = Uint8Array.of(1)
const OPTIONS = { tag: 7 }

/** The operations whose first parameter is a key. The others of these two take only token keys. */
type OnKey = Exclude<
  {
    [Name in keyof Application]: Application[Name] extends (key: infer Key, ...rest: never[]) => unknown
      ? Key extends KeyHandle
        ? Name
        : never
      : never
  }[keyof Application],
  'checkKey' | 'maskedKey' | 'changeCertificate'
>

const USES: Record<OnKey | 'wrapped' | 'makeToken', Use> = {
  sign: (application, key) => application.sign(key, MECHANISM, BYTES),
  verify: (application, key) => application.verify(key, MECHANISM, BYTES, BYTES),
  encrypt: (application, key) => application.encrypt(key, MECHANISM, BYTES),
  decrypt: (application, key) => application.decrypt(key, MECHANISM, BYTES),
  getKey: (application, key) => application.getKey(key),
  revealKey: (application, key) => application.revealKey(key),
  wrapKey: (application, key, token) => application.wrapKey(key, MECHANISM, token),
  wrapped: (application, key, token) => application.wrapKey(token, MECHANISM, key),
  unwrapKey: (application, key) => application.unwrapKey(key, MECHANISM, BYTES, {}, OPTIONS),
  deriveKey: (application, key) => application.deriveKey(key, MECHANISM, {}, OPTIONS),
  copyKey: (application, key) => application.copyKey(key, {}, OPTIONS),
  changeKey: (application, key) => application.changeKey(key, { attributes: {} }),
  makeToken: (application, key) => application.changeKey(key, { token: true }),
  destroyKey: (application, key) => application.destroyKey(key),
}

const withSessionKey = async (strict: boolean) => {
  const cluster = await clusterWithKey({ strict })
  const { handle: key } = right(await cluster.settled(makeKey(cluster.application, false, 7)))
  const home = cluster.hsms.find((hsm) => [...hsm.sessions.values()].some(({ keys }) => keys.has(key)))
  for (const name of ['wrapKey', 'createKey', 'changeKey'] as const)
    script(cluster.hsms, name, () => refuse('CKR_OBJECT_HANDLE_INVALID'))
  return { ...cluster, key, home: home! }
}

for (const strict of [false, true])
  for (const loss of ['cut off', 'restarted'])
    for (const millis of [0, 5000])
      test(`every operation names a session key, also again, ${millis} ms after its HSM was ${loss}${strict ? ', in strict mode' : ''}`, async (t) => {
        for (const [name, use] of Object.entries(USES)) {
          const { application, client, clock, handle, home, key, settled } = await withSessionKey(strict)
          if (loss === 'restarted') home.restart()
          else home.cut = true
          await clock.advance(millis)
          for (const _ of name === 'destroyKey' ? [1] : [1, 2]) {
            const result = await settled(use(application, key, handle))
            const { message = 'no error', component } = E.isLeft(result) ? result.left : {}
            t.regex(message, /The session key ended|holds the session key/, name)
            t.notRegex(message, /No HSM/, name)
            t.is(component, 'hsm', name)
          }
          await settled(client.close())
        }
      })

test('the cluster is the cause while none of its HSMs answers', async (t) => {
  const { application, clock, hsms, key, settled } = await withSessionKey(false)
  for (const hsm of hsms) hsm.cut = true
  await clock.advance(3000)
  t.like(await settled(signWith(application, key)), { left: { reasonCode: 'no-hsm-reachable' } })
})

test('a session key is not blamed for the other key of a wrap', async (t) => {
  const { application, clock, home, hsms, key, settled } = await withSessionKey(false)
  const others = hsms.filter((hsm) => hsm !== home)
  const token = placeKey(others, 99)
  for (const hsm of others) hsm.cut = true
  await clock.advance(3000)
  const result = await settled(application.wrapKey(token, MECHANISM, key))
  t.like(result, { left: { message: 'HSMs that may hold the key cannot be reached.' } })
})

test('a token key that gets the handle of a lost session key can be found and used', async (t) => {
  const { application, clock, home, hsms, key, settled } = await withSessionKey(false)
  home.restart()
  await clock.advance(3000)
  t.like(await settled(signWith(application, key)), { left: { reasonCode: 'session-key-lost' } })
  placeKey(hsms, key)
  right(await settled(application.findKeys({ handle: key })))
  t.not(signerOf(await settled(signWith(application, key))), 'nobody')
})
