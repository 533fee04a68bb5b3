import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as kms from '@aws-sdk/client-kms'
import test from 'ava'
import { installGlobally, pack, signs, start } from '../install/installed.ts'
import { checkedClient } from '../kms/clients.ts'
import { agreement, makeKey, moreSignatures, noneFailed, succeeds } from '../support/cluster.ts'
import { overNats, startNats, startOverNats } from '../support/nats.ts'
import {
  auditIsComplete,
  describedBy,
  labelsOf,
  replayGivesTheLiveState,
  SERVICES,
  signsAndVerifies,
} from '../support/nats-services.ts'
import { until } from '../support/until.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { killService, servicesOf } from '../support/processes.ts'
import { up } from '../support/instance.ts'
import { wireSigners } from '../support/signers.ts'

test.serial(
  'a node, the controller, the proxy, NATS and the audit sink recover from kill -9 with all acknowledged data',
  async (t) => {
    const instance = await startOverNats(t)
    if (instance === undefined) return
    const programs = systemPrograms(t, instance)
    if (programs === undefined) return
    const { ready, server } = instance
    await programs.asUser('--keypairgen', '--key-type', 'EC:prime256v1', '--label', 'pair', '--id', '01', '--private')
    const labels = ['pair', 'pair']
    const makeAnother = async (label: string): Promise<void> => {
      await makeKey(t, instance, label)
      labels.push(label)
    }
    const signers = await wireSigners(t, instance, 1)
    t.teardown(async () => void (await Promise.all(signers.map((signer) => signer.stop()))))
    await moreSignatures(signers, 2)

    for (const name of ['hsm-node us-east-1b', 'controller']) {
      await killService(ready.pid, name)
      await makeAnother(`after ${name}`)
      await moreSignatures(signers, 3)
      noneFailed(t, signers, `${name} killed`)
      await agreement(instance, 3)
    }
    // The address that programs were given is still the right one.
    await describedBy(t, instance)

    // A service that dies while NATS is down cannot start, but is restarted once NATS is back.
    await server.kill()
    await killService(ready.pid, 'audit-sink')
    await until(
      () => readFile(join(instance.data, 'hsmlab.log'), 'utf8'),
      (log) => log.includes('audit-sink: No NATS server answers'),
    )
    await server.restart()
    await until(
      () => instance.cloudhsmCli(undefined, 'cluster', 'hsm-info'),
      ({ status }) => status === 0,
    )
    await moreSignatures(signers, 3)
    // With no NATS at all, calls wait for ten seconds.
    const failures = new Set(signers.flatMap((signer) => signer.failures()))
    t.deepEqual(
      [...failures].filter((failure) => failure !== 'CKR_DEVICE_ERROR'),
      [],
    )
    await makeAnother('after NATS')
    await Promise.all(signers.map((signer) => signer.stop()))

    await killService(ready.pid, 'client-proxy')
    await until(
      () => instance.cloudhsmCli(undefined, 'cluster', 'hsm-info'),
      ({ status }) => status === 0,
    )
    await signsAndVerifies(t, instance, programs, '01')
    await makeAnother('after client-proxy')
    const listed = (await labelsOf(instance)).filter((label) => label !== '')
    t.deepEqual(listed.toSorted(), labels.toSorted())
    await agreement(instance, 3)
    await replayGivesTheLiveState(t, instance)
    await auditIsComplete(t, instance)

    const services = [...(await servicesOf(ready.pid)).values()]
    t.is(services.length, SERVICES.length)
    await succeeds(t, instance, 'down')
    t.is(await instance.exited, 0)
    t.deepEqual(
      services.filter((pid) => existsSync(`/proc/${pid}`)),
      [],
    )
    t.is((await instance.hsmlab('replay', '--verify')).status, 0)
    t.is((await instance.hsmlab('audit', 'verify')).status, 0)

    const again = { ...instance, ...(await up(t, instance, ...overNats(server))) }
    t.deepEqual((await labelsOf(again)).filter((label) => label !== '').toSorted(), labels.toSorted())
    await agreement(again, 3)
    await signsAndVerifies(t, again, programs, '01')
    await replayGivesTheLiveState(t, again)
  },
)

test.serial(
  'over NATS a key in the HSMs works while the controller is dead, and after kill -9 of the region',
  async (t) => {
    const instance = await startOverNats(t)
    if (instance === undefined) return
    const client = checkedClient(t, instance.ready.endpoint, undefined)
    const { CiphertextBlob } = await client.send(
      new kms.EncryptCommand({ KeyId: 'alias/hsmlab', Plaintext: Buffer.from('hello') }),
    )
    const decrypt = async () =>
      Buffer.from((await client.send(new kms.DecryptCommand({ CiphertextBlob }))).Plaintext ?? []).toString()
    t.is((await instance.hsmlab('chaos', 'kill-service', 'controller')).status, 0)
    t.is(await decrypt(), 'hello')
    t.is((await instance.hsmlab('chaos', 'heal')).status, 0)
    t.is((await instance.hsmlab('chaos', 'restart-service', 'region')).status, 0)
    t.is(
      await until(
        () => decrypt().catch(String),
        (output) => !/ECONNREFUSED|ECONNRESET/.test(output),
      ),
      'hello',
    )
  },
)

test.serial('a global installation starts as processes over NATS, and pkcs11-tool signs', async (t) => {
  const tarball = await pack(t)
  const place = await installGlobally(t, tarball.path)
  const server = await startNats(t)
  if (server === undefined) return
  await signs(t, place, await start(t, place, ...overNats(server)))
})
