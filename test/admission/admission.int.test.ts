import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { hsmsOf, succeeds } from '../support/cluster.ts'
import { ADMIN, type Instance, makeHome, PIN, startInstance, up, upOnWarmHost } from '../support/instance.ts'
import { ownAddress } from '../support/network.ts'
import { PROGRAMS_ON_PATH } from '../support/on-path.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { hasProgramTools, issue, launchProgram, REFUSED, runAsAdmin, type Settings, startOnce } from './programs.ts'

const CLUSTER_ID = /^cluster-\w+$/

const running = async (t: ExecutionContext, instance: Instance, settings?: Settings) => {
  const program = await launchProgram(t, instance, settings)
  t.regex(await program.ask('start'), CLUSTER_ID, program.errors())
  return program
}

const why = async ({ hsmlab }: Instance): Promise<string> => (await hsmlab('why', '--all')).text.replaceAll(/\s+/g, ' ')

/** Configures the data folder with the first HSM's address, and returns a function that replaces that HSM. */
const configureOneAddress = async (t: ExecutionContext, instance: Instance) => {
  const { eniIp, hsmId } = (await hsmsOf(instance))[0]!
  for (const tool of ['configure-pkcs11', 'configure-cli'] as const) await instance.configure(tool, '-a', eniIp)
  return { eniIp, replace: () => succeeds(t, instance, 'chaos', 'replace-hsm', hsmId) }
}

test.serial('with --strict, only running programs survive the replacement of their configured HSM', async (t) => {
  if (!hasProgramTools(t)) return
  const listener = ownAddress()
  const home = await makeHome(t)
  const first = await upOnWarmHost(t, home, '--strict', '--listen', listener)
  const instance = { ...home, ...first }
  const { eniIp, replace } = await configureOneAddress(t, instance)
  const program = await running(t, instance)
  await replace()

  t.is(await program.ask('random'), 'ok')
  t.is(await program.ask('fork 1'), '0', 'a forked child is a new program')
  t.is(await startOnce(t, instance), REFUSED)
  t.regex((await instance.cloudhsmCli(ADMIN, 'user', 'list')).text, /No reachable HSM of cluster-\w+ has a configured/)
  t.regex(await why(instance), /C_Initialize.*configure-pkcs11 --cluster-id cluster-/)
  t.is(await startOnce(t, instance, { listener, addresses: [eniIp] }), REFUSED)
  t.regex(await startOnce(t, instance, { listener }), CLUSTER_ID, "hsmlab's own address is never stale")

  await first.stop()
  await up(t, home, '--strict')
  await until(
    () => program.ask('random'),
    (result) => result === 'ok',
  )
  t.is(await startOnce(t, instance), REFUSED)
  await instance.configure('configure-pkcs11', '--cluster-id', instance.ready.clusters[0]?.clusterId ?? '')
  t.regex(await startOnce(t, instance), CLUSTER_ID)
})

test.serial('without its rule, a program starts with a stale address, and its profile says so', async (t) => {
  if (!hasTools(t, 'pkcs11-tool', 'libhsmlab_pkcs11.so')) return
  const home = await makeHome(t)
  const script = `set -e; configure-pkcs11 -a 10.0.1.10
    hsmlab chaos replace-hsm "$(hsmlab status --json | grep -o 'hsm-[a-z2-7]\\{11\\}' | head -n 1)"
    pkcs11-tool --module "$HSMLAB_PKCS11_MODULE" --login --pin ${PIN} --list-objects`
  const result = await home.hsmlab(
    'run',
    '--profile',
    '--allow-rule=stale-address',
    '--',
    'sh',
    '-c',
    `${PROGRAMS_ON_PATH}\n${script}`,
  )
  t.is(result.status, 0, result.text)
  t.regex(result.text.replaceAll(/\s+/g, ' '), /no reachable HSM had one of its configured addresses/)
})

test.serial('mTLS is set up over the network, and each certificate counts only for its own programs', async (t) => {
  if (!hasProgramTools(t)) return
  const listener = ownAddress()
  const instance = await startInstance(t, { args: ['--listen', listener] })
  await Promise.all(['old-ca', 'new-ca'].map((name) => issue(t, instance, name)))
  await Promise.all([issue(t, instance, 'old', 'old-ca'), issue(t, instance, 'new', 'new-ca')])
  const admin = async (command: string, certificate?: string): Promise<void> => {
    const result = await runAsAdmin(instance, { listener, certificate }, `cluster mtls ${command}`)
    t.is(result.status, 0, result.text)
  }
  const early = await running(t, instance, { listener, certificate: 'new' })
  t.is(await early.ask('session-key'), 'ok')
  await admin('register-trust-anchor --path old-ca.crt')
  await admin('register-trust-anchor --path new-ca.crt')
  await admin('set-enforcement --level cluster', 'new')

  const revoked = await Promise.all(
    [listener, undefined].map((own) => running(t, instance, { listener: own, certificate: 'old' })),
  )
  for (const settings of [undefined, {}, { listener }]) t.is(await startOnce(t, instance, settings), REFUSED)
  t.regex(await why(instance), /this program has none\..*configure-pkcs11 --client-cert-hsm-tls-file/)

  await admin('deregister-trust-anchor --certificate-reference 0x01', 'old')
  t.is(await startOnce(t, instance, { listener, certificate: 'old' }), REFUSED)
  t.regex((await runAsAdmin(instance, { certificate: 'old' }, 'user list')).text, /No trust anchor of the cluster/)
  t.deepEqual(await Promise.all(revoked.map(({ ask }) => ask('random'))), ['CKR_DEVICE_ERROR', 'CKR_DEVICE_ERROR'])
  t.regex(await why(instance), /C_GenerateRandom.*The HSMs enforce mTLS/)
  t.is(await early.ask('encrypt'), 'ok', 'a program of the other anchor keeps its connection, and so its session key')

  await succeeds(t, instance, 'chaos', 'clock-skew', 'proxy', '--millis', String(40 * 86_400_000))
  t.is(await startOnce(t, instance, { listener, certificate: 'new' }), REFUSED)
  t.regex(await why(instance), /has expired/)
  t.is(await early.ask('encrypt'), 'ok')
  await succeeds(t, instance, 'chaos', 'heal')

  await admin('set-enforcement --level none', 'new')
  t.regex(await startOnce(t, instance), CLUSTER_ID)
})

test.serial('a client with a certificate connects after a restart of an instance that enforces mTLS', async (t) => {
  if (!hasProgramTools(t)) return
  const listener = ownAddress()
  const instance = await startInstance(t, { permanent: true, args: ['--listen', listener] })
  await issue(t, instance, 'root')
  await issue(t, instance, 'own', 'root')
  for (const command of ['register-trust-anchor --path root.crt', 'set-enforcement --level cluster']) {
    t.is((await runAsAdmin(instance, { certificate: 'own' }, `cluster mtls ${command}`)).status, 0)
  }
  await instance.stop()
  await upOnWarmHost(t, instance, '--listen', listener)
  t.regex(await startOnce(t, instance, { listener, certificate: 'own' }), CLUSTER_ID)
  t.is(await startOnce(t, instance, { listener }), REFUSED)
  await issue(t, instance, 'next', 'root')
  await succeeds(t, instance, 'chaos', 'cut', 'controller')
  t.regex(await startOnce(t, instance, { listener, certificate: 'next' }), CLUSTER_ID, 'the controller is not needed')
})

test.serial('mass-start fails its share of the starts of every client, and no running program', async (t) => {
  if (!hasProgramTools(t) || !hasTools(t, 'java', 'cloudhsm-jce.jar')) return
  const instance = await startInstance(t)
  const { env, folder: cwd } = instance
  const program = await running(t, instance)
  await succeeds(t, instance, 'chaos', 'mass-start')
  t.is(await program.ask('random'), 'ok')
  const refused = await launchProgram(t, instance)
  t.is(await refused.ask('start'), REFUSED)
  t.regex(refused.errors(), /^[^\n]*the fault mass-start is active[^\n]*\n$/)
  t.regex((await instance.cloudhsmCli(ADMIN, 'user', 'list')).text, /the fault mass-start is active/)
  const ofP11Kit = await systemPrograms(t, instance)?.tool('--list-slots')
  if (ofP11Kit !== undefined) t.regex(ofP11Kit.text, /C_Initialize.*CKR_GENERAL_ERROR/)
  const source = join(root, 'test/install/SignOnce.java')
  const java = await run(toolOf(t, 'java'), ['-cp', toolOf(t, 'cloudhsm-jce.jar'), source], { env, cwd })
  t.regex(java.text, /ProviderInitializationException.*mass-start/)

  await succeeds(t, instance, 'chaos', 'heal')
  t.regex(await refused.ask('start'), CLUSTER_ID)
  await succeeds(t, instance, 'chaos', 'mass-start', '--percent', '25')
  t.is(await program.ask('fork 8'), '6')
})

test.serial('with --strict, a cluster takes 900 programs of any kind, and a killed one frees its place', async (t) => {
  if (!hasProgramTools(t)) return
  const listener = ownAddress()
  const instance = await startInstance(t, { args: ['--strict', '--listen', listener] })
  await running(t, instance, { listener, options: { disable_key_availability_check: true } })
  const parent = await running(t, instance)
  t.is(await parent.ask('fork 900'), '898')
  t.regex((await instance.cloudhsmCli(ADMIN, 'user', 'list')).text, /900 programs are connected/)
  t.is(await startOnce(t, instance, { listener }), REFUSED)
  t.is(await parent.ask('kill-worker'), 'ok')
  await until(
    () => parent.ask('fork 1'),
    (admitted) => admitted === '1',
  )
  t.is(await parent.ask('fork 1'), '0')
})

test.serial('with --strict, a start fails while no HSM answers, and waits for HSMs that return soon', async (t) => {
  if (!hasProgramTools(t)) return
  const instance = await startInstance(t, { args: ['--strict'] })
  const program = await launchProgram(t, instance)
  await succeeds(t, instance, 'chaos', 'cut', 'proxy')
  // The proxy needs a second of silence to count the HSMs as unreachable.
  await until(
    () => startOnce(t, instance),
    (result) => result === REFUSED,
  )
  t.regex(await why(instance), /C_Initialize.*No HSM of the cluster can be reached/)
  const started = program.ask('start')
  await setTimeout(2500)
  await succeeds(t, instance, 'chaos', 'heal')
  t.regex(await started, CLUSTER_ID)
})
