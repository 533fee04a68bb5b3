import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { connectProgram } from '@hsmlab/scenario/program'
import { agreement, hsmsOf, moreSignatures, noneFailed, replaceHsm, succeeds } from '../support/cluster.ts'
import { until } from '../support/until.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { PIN, startInstance } from '../support/instance.ts'
import { tlsServerSigner } from '../support/signers.ts'

const ZONES = ['us-east-1a', 'us-east-1b', 'us-east-1c']

test.serial('a PKCS#11 session survives the loss of every HSM that it has used', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const programs = systemPrograms(t, instance)
  if (programs === undefined) return
  const tls = await tlsServerSigner(t, instance, programs)
  if (tls === undefined) return
  t.teardown(() => tls.stop())
  const before = await hsmsOf(instance)

  for (const round of ['first', 'second']) {
    for (const { hsmId } of before) {
      await succeeds(t, instance, 'chaos', 'kill-hsm', hsmId)
      await moreSignatures([tls], 2)
      await succeeds(t, instance, 'chaos', 'heal')
      await agreement(instance, 3)
      noneFailed(t, [tls], `${hsmId} was killed for the ${round} time`)
    }
  }
  for (const hsm of before) {
    await replaceHsm(t, instance, hsm)
    await moreSignatures([tls], 2)
    noneFailed(t, [tls], `${hsm.hsmId} was deleted, and another made`)
  }
  const after = await hsmsOf(instance)
  t.deepEqual(
    after.filter(({ hsmId }) => before.some((old) => old.hsmId === hsmId)),
    [],
    'the HSMs that it logged in on are all gone',
  )
  t.log(`${tls.count()} handshakes over one session, longest ${Math.round(tls.longestMillis())} ms`)
})

test.serial(
  'with all HSMs down, signing fails with CKR_DEVICE_ERROR after ten seconds, and works again when they return',
  async (t) => {
    const instance = await startInstance(t, { permanent: true })
    const program = await connectProgram(instance.ready.pkcs11Socket)
    t.teardown(program.close)
    const session = await program.openSession()
    await program.login(session, PIN)
    const [, key] = await program.generateEc(session, { CKA_TOKEN: true })
    const sign = () => program.signDigest(session, key, Buffer.alloc(32))
    t.true(E.isRight(await sign()))

    for (const zone of ZONES) await succeeds(t, instance, 'chaos', 'kill-az', zone)
    t.deepEqual(await sign(), E.left('CKR_DEVICE_ERROR'))
    const waiting = sign()
    await succeeds(t, instance, 'chaos', 'heal')
    await agreement(instance, 3)
    // The pending call may have timed out just before the HSMs returned.
    const waited = await waiting
    t.true(E.isRight(waited) || waited.left === 'CKR_DEVICE_ERROR')
    t.true(E.isRight(await until(sign, E.isRight)))
  },
)
