/** P10 with real processes and clients. The tests over NATS share an instance, and the last one locks its programs out. */

import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { SEED } from '@hsmlab/ports/seed'
import { seededRandom } from '@hsmlab/ports/memory'
import { issue, runAsAdmin } from '../admission/programs.ts'
import { usesKeyStore } from '../kms/key-stores-setup.ts'
import { awsOf, type ClusterList, SUBNET } from '../support/client-place.ts'
import { agreement, succeeds } from '../support/cluster.ts'
import { type Instance, type PermanentInstance, startInstance, up, USER1 } from '../support/instance.ts'
import { auditIsComplete, labelsOf, SERVICES, signsAndVerifies } from '../support/nats-services.ts'
import { overNats, startNats } from '../support/nats.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { killService } from '../support/processes.ts'
import { root } from '../support/repository.ts'
import { run, type CommandResult } from '../support/run.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { hasTools, toolOf } from '../support/tools.ts'

const DATA_PLANE = SERVICES.filter((name) => name !== 'controller' && name !== 'audit-sink')
const random = seededRandom(SEED)
const owner = sharedOwner(test)
let shared: PermanentInstance | undefined

const testOverNats = (title: string, check: (t: ExecutionContext, instance: PermanentInstance) => Promise<void>) =>
  test.serial(title, async (t) => {
    if (!hasTools(t, 'nats-server', 'aws', 'cloudhsm-jce.jar', 'openssl')) return
    if (shared === undefined) {
      const server = await startNats(t, 'always', owner)
      if (server === undefined) return
      shared = await startInstance(owner, { permanent: true, args: [...overNats(server), '--client-subnet', SUBNET] })
      await usesKeyStore(t, shared.ready.endpoint)
    }
    await succeeds(t, shared, 'chaos', 'heal')
    await agreement(shared, 3)
    await check(t, shared)
  })

const breakControlPlane = async (t: ExecutionContext, instance: Instance, fault = 'kill-service'): Promise<void> => {
  for (const service of ['controller', 'audit']) await succeeds(t, instance, 'chaos', fault, service)
}

/** Signals a service, and then restarts it with `hsmlab chaos`, which returns when the new process is ready. */
const restart = async (t: ExecutionContext, instance: PermanentInstance, name: string, signal = 'SIGKILL') => {
  await killService(instance.process.pid, name, signal)
  const [, zone] = name.split(' ')
  const place = zone ?? name.replace('client-', '')
  await succeeds(t, instance, 'chaos', zone === undefined ? 'kill-service' : 'kill-az', place)
  await succeeds(t, instance, 'chaos', 'heal', place)
}

/** Logs in with three clients, creates a key in the HSMs and one in KMS, and uses both. */
const usesKeys = async (t: ExecutionContext, instance: Instance): Promise<void> => {
  const programs = systemPrograms(t, instance)
  if (programs === undefined) return
  const id = Buffer.from(random.bytes(4)).toString('hex')
  await programs.asUser('--keypairgen', '--private', '--key-type', 'EC:prime256v1', '--label', id, '--id', id)
  await signsAndVerifies(t, instance, programs, id)
  t.true((await labelsOf(instance)).includes(id))
  await usesKeyStore(t, instance.ready.endpoint)
  const args = ['-cp', toolOf(t, 'cloudhsm-jce.jar'), join(root, 'test/jce/CloudHsmProgram.java'), USER1.pin]
  const java = await run(toolOf(t, 'java'), args, { env: instance.env })
  t.regex(java.text, /SHA256withECDSA: true/)
}

const listKeys = (instance: Instance): Promise<CommandResult> => instance.cloudhsmCli(USER1, 'key', 'list')

for (const [fault, signal] of [
  ['kill-service', 'SIGKILL'],
  ['pause-service', 'SIGTERM'],
  ['cut', 'SIGKILL'],
]) {
  testOverNats(
    `after ${fault} of the control plane, keys survive a ${signal} of all other services`,
    async (t, instance) => {
      const order = DATA_PLANE.map((name) => ({ name, rank: random.bytes(1)[0]! })).sort((a, b) => a.rank - b.rank)
      t.log(order.map(({ name }) => name).join(', '))
      await breakControlPlane(t, instance, fault)
      for (const { name } of order) await restart(t, instance, name, signal)
      await usesKeys(t, instance)
      await succeeds(t, instance, 'chaos', 'heal')
      await usesKeyStore(t, instance.ready.endpoint)
      await auditIsComplete(t, instance)
    },
  )
}

testOverNats(
  'a proxy with a damaged file names the controller, and recovers when that returns',
  async (t, instance) => {
    await breakControlPlane(t, instance)
    await writeFile(join(instance.data, 'last-known/client-proxy'), 'damaged')
    await restart(t, instance, 'client-proxy')
    t.regex((await listKeys(instance)).text, /controller/)
    await succeeds(t, instance, 'chaos', 'heal')
    t.is((await listKeys(instance)).status, 0)
  },
)

testOverNats('a revoked rule of a security group stays revoked, even if KMS was idle', async (t, instance) => {
  const aws = awsOf(toolOf(t, 'aws'), instance)
  const group = (await aws<ClusterList>('cloudhsmv2', 'describe-clusters')).Clusters[0]?.SecurityGroup ?? ''
  const rule = ['--group-id', group, '--protocol', 'tcp', '--port', '2223-2225', '--source-group', group]
  await restart(t, instance, 'region')
  await aws('ec2', 'revoke-security-group-ingress', ...rule)
  await breakControlPlane(t, instance)
  for (const name of ['client-proxy', 'region']) await restart(t, instance, name)
  await t.throwsAsync(usesKeyStore(t, instance.ready.endpoint), { message: /KMS cannot communicate/ })
  t.is((await listKeys(instance)).status, 1)

  await succeeds(t, instance, 'chaos', 'heal')
  await aws('ec2', 'authorize-security-group-ingress', ...rule)
  t.is((await listKeys(instance)).status, 0)
  await usesKeyStore(t, instance.ready.endpoint)
})

testOverNats('a certificate works after a restart, unless its trust anchor was deregistered', async (t, instance) => {
  const admin = (certificate: string, command: string) => runAsAdmin(instance, { certificate }, command)
  for (const name of ['old', 'new']) {
    await issue(t, instance, `${name}-root`)
    await issue(t, instance, name, `${name}-root`)
    t.is((await admin(name, `cluster mtls register-trust-anchor --path ${name}-root.crt`)).status, 0)
  }
  t.is((await admin('old', 'cluster mtls set-enforcement --level cluster')).status, 0)
  await breakControlPlane(t, instance)
  t.is((await admin('new', 'cluster mtls deregister-trust-anchor --certificate-reference 0x01')).status, 0)
  await restart(t, instance, 'client-proxy')
  t.is((await admin('new', 'user list')).status, 0)
  t.regex((await admin('old', 'user list')).text, /No trust anchor/)
})

test.serial('in one process, keys work after a reset, and after a start whose controller is damaged', async (t) => {
  if (!hasTools(t, 'cloudhsm-jce.jar')) return
  const instance = await startInstance(t, { permanent: true, args: ['--allow-reset'] })
  await usesKeyStore(t, instance.ready.endpoint)
  await succeeds(t, instance, 'checkpoint')
  await succeeds(t, instance, 'reset', '--to-checkpoint')
  await breakControlPlane(t, instance, 'pause-service')
  await usesKeys(t, instance)

  await instance.kill()
  await writeFile(join(instance.data, 'controller/backups/log/CURRENT'), 'damaged')
  const restarted = { ...instance, ...(await up(t, instance)) }
  t.regex((await instance.hsmlab('status')).text, /The controller is stopped/)
  await usesKeys(t, restarted)
  await restarted.stop()
  await succeeds(t, instance, 'reset', '--yes')
  t.false(existsSync(join(instance.data, 'last-known')))
})
