import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes, utf8Text } from '@hsmlab/base'
import type { HsmEnv } from '../src/device/hsm-env.ts'
import { freshId, rawChannel } from './raw-channel.ts'
import { CERTIFICATE, realCluster } from './real-cluster.ts'

const MALFORMED = E.left({ _tag: 'CertificateMalformed', role: 'SignedCert' } as const)
const LISTENER = `listener\n${CERTIFICATE}`

/** The certificate `alice of ca-1` chains to the anchor `ca-1`. A signature is valid if it repeats the signer's certificate. */
const proofOf = (certificates: string, signer = certificates): Uint8Array =>
  utf8Bytes(JSON.stringify({ certificates, signature: toBase64(utf8Bytes(signer)) }))

/** An HSM with the trust anchors `ca-1` and `ca-2`, and its admin, who has a certificate of `ca-1`. */
const withAnchors = async (t: ExecutionContext) => {
  const cluster = await realCluster()
  t.teardown(cluster.close)
  const { certificates, hardware } = cluster.envOf(0)
  let issued = 0
  const ports: Partial<HsmEnv> = {
    listenerKey: new Uint8Array(32),
    hardware: { ...hardware, certifyListener: () => ((issued += 1), 'listener') },
    certificates: {
      ...certificates,
      verifyTrustAnchor: (anchor) => (anchor.startsWith('ca-') ? E.right(undefined) : MALFORMED),
      verifyClient: (client, anchor) => (client.endsWith(anchor) ? E.right(undefined) : MALFORMED),
      verifySignature: (signer, _message, signature) => utf8Text(signature) === signer,
    },
  }
  await cluster.settled(cluster.hsms[0]!.stop())
  await cluster.settled(cluster.open(0, ports))
  const raw = await rawChannel(cluster, 0, proofOf('admin of ca-1'))
  const admin = await raw.loggedIn('admin', 'admin')
  const ask: typeof raw.json = (name, session, request) => cluster.settled(raw.json(name, session, request))
  const register = (certificate: string) => ask('registerTrustAnchor', admin, { commandId: freshId(), certificate })
  const references = [(await register('ca-1')).reply!.reference, (await register('ca-2')).reply!.reference]
  const enforce = async () => (await ask('setMtlsLevel', admin, { commandId: freshId(), level: 'cluster' })).ckr
  /** Logs in through a new channel. The returned function tells whether that channel still gets replies. */
  const connect = async (proof?: Uint8Array) => {
    const channel = await rawChannel(cluster, 0, proof)
    const session = await channel.loggedIn()
    return async () => {
      await cluster.clock.advance(10)
      return (await Promise.race([channel.json('listUsers', session, {}), cluster.clock.advance(10)]))?.ckr === 'CKR_OK'
    }
  }
  return { ask, admin, register, references, enforce, connect, issued: () => issued }
}

test('with mTLS enforced, only a client that proves a trusted certificate gets a channel', async (t) => {
  const { enforce, connect, register } = await withAnchors(t)
  t.is((await register('not a certificate')).ckr, 'CKR_ARGUMENTS_BAD')
  t.is(await enforce(), 'CKR_OK')
  for (const proof of [proofOf('alice of ca-2'), proofOf('alice of ca-2', LISTENER)])
    t.true(await (await connect(proof))())
  for (const proof of [undefined, utf8Bytes('{}'), proofOf('alice of ca-3'), proofOf('alice of ca-2', 'bob of ca-2')])
    await t.throwsAsync(connect(proof), { message: 'the HSM takes no channel' })
})

test('enforcing mTLS and removing an anchor close exactly the channels that are no longer trusted', async (t) => {
  const { ask, admin, references, enforce, connect } = await withAnchors(t)
  const channels = [await connect(), await connect(proofOf('alice of ca-1')), await connect(proofOf('bob of ca-2'))]
  const open = async () => {
    const states = []
    for (const isOpen of channels) states.push(await isOpen())
    return states
  }
  await ask('setMtlsLevel', admin, { commandId: freshId(), level: 'none' })
  t.deepEqual(await open(), [true, true, true])
  await ask('deregisterTrustAnchor', admin, { commandId: freshId(), reference: references[1]! })
  t.deepEqual(await open(), [true, true, false])
  await enforce()
  t.deepEqual(await open(), [false, true, false])
})

test("an HSM certifies its listener's key once, and returns the certificate with its policy", async (t) => {
  const { ask, admin, issued } = await withAnchors(t)
  for (const _ of ['first', 'second'])
    t.like((await ask('certifyDoor', admin, {})).reply, { certificates: LISTENER, mtls: { level: 'none' } })
  t.is(issued(), 1)
})
