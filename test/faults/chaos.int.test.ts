import test from 'ava'
import { agreement, hsmsOf, makeKey, moreSignatures, noneFailed, succeeds } from '../support/cluster.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { startInstance, USER1 } from '../support/instance.ts'
import { pkcs11ToolSigner, tlsServerSigner, wireSigners } from '../support/signers.ts'

test.serial('repeated signatures succeed while a zone is lost, and the zone catches up when it returns', async (t) => {
  const instance = await startInstance(t)
  const programs = systemPrograms(t, instance)
  if (programs === undefined) return
  const tls = await tlsServerSigner(t, instance, programs)
  const wire = await wireSigners(t, instance, 3)
  const tool = await pkcs11ToolSigner(instance, programs)
  const signers = [...(tls === undefined ? [] : [tls]), ...wire, tool]
  t.teardown(async () => void (await Promise.all(signers.map((signer) => signer.stop()))))
  await moreSignatures(signers, 2)
  const calmMillis = signers.map((signer) => signer.longestMillis())
  noneFailed(t, signers, 'before')

  await succeeds(t, instance, 'chaos', 'kill-az', 'us-east-1a')
  await moreSignatures(signers, 3)
  noneFailed(t, signers, 'without us-east-1a')
  const [lost] = await hsmsOf(instance)
  t.like(lost, { availabilityZone: 'us-east-1a', chaos: 'az-killed' })
  for (const label of ['first', 'second', 'third']) await makeKey(t, instance, label)
  const deleted = await instance.cloudhsmCli(USER1, 'key', 'delete', '--filter', 'attr.label=second')
  t.is(deleted.status, 0, deleted.text)

  await succeeds(t, instance, 'chaos', 'heal')
  const healedMillis = await agreement(instance, 3)
  noneFailed(t, signers, 'while us-east-1a came back')
  t.log(`all three HSMs hold the same keys ${Math.round(healedMillis)} ms after heal returned`)
  t.true((await hsmsOf(instance)).every(({ chaos, keys }) => chaos === 'none' && keys === signers.length * 2 + 2))

  // From here on, signing depends on the HSM that recovered.
  await succeeds(t, instance, 'chaos', 'kill-az', 'us-east-1b')
  await moreSignatures(signers, 3)
  noneFailed(t, signers, 'without us-east-1b')
  await succeeds(t, instance, 'chaos', 'heal', 'us-east-1b')
  await agreement(instance, 3)
  await moreSignatures(signers, 1)
  noneFailed(t, signers, 'in the end')
  signers.forEach((signer, i) => {
    const [calm, longest] = [calmMillis[i] ?? 0, signer.longestMillis()].map(Math.round)
    t.log(`${signer.name}: ${signer.count()} signatures, longest ${longest} ms (${calm} ms before the first loss)`)
  })
  const verified = await instance.asked<Readonly<{ same: boolean }>>('replay', '--verify')
  t.true(verified.same)
})
