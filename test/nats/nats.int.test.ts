import test from 'ava'
import { connect } from '@nats-io/transport-node'
import { opensslEngine } from '@hsmlab/adapter-node'
import type { ClusterId } from '@hsmlab/domain'
import { askInClearAndEncrypted } from '../support/bus/stranger-channel.ts'
import { agreement, hsmsOf, makeKey, moreSignatures, noneFailed, succeeds } from '../support/cluster.ts'
import { overNats, startNats, startOverNats } from '../support/nats.ts'
import {
  auditIsComplete,
  describedBy,
  replayGivesTheLiveState,
  SERVICES,
  signsAndVerifies,
} from '../support/nats-services.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { servicesOf } from '../support/processes.ts'
import { type Home, makeHome, up, type Arguments } from '../support/instance.ts'
import { pkcs11ToolSigner, wireSigners } from '../support/signers.ts'

test.serial(
  'over NATS each service is a process, and real programs keep working when an AZ fails and recovers',
  async (t) => {
    const instance = await startOverNats(t)
    if (instance === undefined) return
    const programs = systemPrograms(t, instance)
    if (programs === undefined) return
    t.deepEqual([...(await servicesOf(instance.ready.pid)).keys()].toSorted(), SERVICES)
    await describedBy(t, instance)
    await programs.asUser('--keypairgen', '--key-type', 'EC:prime256v1', '--label', 'pair', '--id', '01', '--private')
    await signsAndVerifies(t, instance, programs, '01')
    await makeKey(t, instance, 'before')

    const signers = [...(await wireSigners(t, instance, 2)), await pkcs11ToolSigner(instance, programs)]
    t.teardown(async () => void (await Promise.all(signers.map((signer) => signer.stop()))))
    await moreSignatures(signers, 2)
    await succeeds(t, instance, 'chaos', 'kill-az', 'us-east-1a')
    t.false((await servicesOf(instance.ready.pid)).has('hsm-node us-east-1a'), 'its process is gone')
    await moreSignatures(signers, 3)
    noneFailed(t, signers, 'without us-east-1a')
    await makeKey(t, instance, 'meanwhile')
    await succeeds(t, instance, 'chaos', 'heal')
    await agreement(instance, 3)
    await moreSignatures(signers, 1)
    noneFailed(t, signers, 'when us-east-1a was back')
    t.true((await hsmsOf(instance)).every(({ chaos, keys }) => chaos === 'none' && keys === 2 + 2 * 2 + 2 + 2))
    const seen = (await hsmsOf(instance)).map(({ traffic }) => traffic?.latencies.some((count) => count > 0))
    t.deepEqual(seen, [true, true, true], 'the client proxy tells what it saw of each HSM')
    await replayGivesTheLiveState(t, instance)
    await auditIsComplete(t, instance)
    t.log(`longest signature ${Math.round(Math.max(...signers.map((signer) => signer.longestMillis())))} ms`)
  },
)

test.serial('an HSM over NATS answers no clear frame, even after a valid handshake', async (t) => {
  const instance = await startOverNats(t)
  if (instance === undefined) return
  const nats = await connect({ servers: instance.server.url })
  t.teardown(() => nats.close())
  const clusterId = instance.ready.clusters[0]?.clusterId as ClusterId
  for (const hsm of await hsmsOf(instance))
    t.deepEqual(await askInClearAndEncrypted(nats, opensslEngine(), clusterId, hsm), [2])
})

test.serial('a NATS server is refused if it is unreachable or does not sync acknowledged writes', async (t) => {
  const lazy = await startNats(t, '2m')
  if (lazy === undefined) return
  const [overLazy, overNobody] = [await makeHome(t), await makeHome(t)]
  const nobody = ['--nats', 'nats://127.0.0.1:1', '--nats-monitor', lazy.monitor]
  const start = ({ hsmlab }: Home, args: Arguments) => hsmlab('up', '--port', '0', ...args)
  const [refused, alone] = await Promise.all([start(overLazy, overNats(lazy)), start(overNobody, nobody)])
  t.is(refused.status, 1)
  t.true(refused.text.includes(lazy.monitor), refused.text)
  t.regex(refused.text, /acknowledges messages before they are on its disk/)
  t.regex(refused.text, /Set in its configuration: jetstream \{ sync_interval: always \}/)
  t.is(refused.text.trim().split('\n').length, 1, 'one line, no stack')

  // The failed start left nothing behind that blocks the next start.
  await lazy.restart({ syncInterval: 'always' })
  await up(t, overLazy, '--empty', ...overNats(lazy))
  await succeeds(t, overLazy, 'down')

  t.is(alone.status, 1)
  t.true(alone.text.includes('nats://127.0.0.1:1 '), alone.text)
  t.regex(alone.text, /No NATS server answers at .*connection refused.*Start one, or correct the address\./)
  t.is(alone.text.trim().split('\n').length, 1)
})
