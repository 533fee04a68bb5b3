import { writeFile } from 'node:fs/promises'
import test, { type ExecutionContext } from 'ava'
import type { Refusal } from '@hsmlab/operator-api'
import { hsmsOf, succeeds } from '../support/cluster.ts'
import { type Instance, startInstance } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { hasProgramTools, issue, launchProgram, runAsAdmin, type Settings } from './programs.ts'

/** Starts a program that uses a token key. `expect` compares the status's verdict on it with a real second start. */
const withProgram = async (t: ExecutionContext, instance: Instance, settings?: Settings) => {
  const program = await launchProgram(t, instance, settings)
  await program.ask('start')
  for (const command of ['token-key', 'find', 'encrypt']) t.is(await program.ask(command), 'ok')
  const row = async () => (await instance.status()).namedPrograms?.find(({ name }) => name === 'program.py')
  const expect = async (verdict: 'yes' | 'no', reason = /^/): Promise<void> => {
    await until(
      row,
      (seen) => seen?.restart.verdict === verdict && reason.test(`${seen.restart.cause} ${seen.restart.fix}`),
    )
    const { ask, stop } = await launchProgram(t, instance, settings)
    const works =
      (await ask('start')).startsWith('cluster-') && (await ask('find')) === 'ok' && (await ask('encrypt')) === 'ok'
    await stop()
    t.is(works ? 'yes' : 'no', verdict, String(reason))
  }
  return { program, row, expect }
}

const loseHsms = async (t: ExecutionContext, mode: 'strict' | 'lenient'): Promise<void> => {
  const instance = await startInstance(t, { args: mode === 'strict' ? ['--strict'] : [] })
  const hsms = await hsmsOf(instance)
  const kill = (index: number) => succeeds(t, instance, 'chaos', 'kill-az', hsms[index]!.availabilityZone)
  const configure = (...args: string[]) =>
    instance.configure('configure-pkcs11', '--hsm-ca-cert', `${instance.data}/customerCA.crt`, ...args)
  await configure('-a', hsms[0]!.eniIp)
  const { program, row, expect } = await withProgram(t, instance)
  t.like(await row(), { client: 'pkcs11', users: ['user1'], connected: 1, failed: 0 })
  await expect('yes')
  await kill(0)
  await (mode === 'strict' ? expect('no', /configured address/) : expect('yes'))
  await configure('-a', hsms[2]!.eniIp)
  await expect('yes')
  await kill(1)
  await expect('no', /"payload" is on 1 reachable HSM.*configure-pkcs11 --disable-key/)
  t.is(await program.ask('encrypt'), 'ok')
  t.is((await row())?.failed, mode === 'strict' ? 2 : 1)
  const refusal = (await instance.asked<{ refusals: Refusal[] }>('why')).refusals.at(-1)
  t.like(refusal, { program: 'program.py', caller: 'user1', keyLabel: 'payload' })
  t.is(refusal?.faults?.length, 2)
  await configure('--disable-key-availability-check')
  await expect('yes')
  await kill(2)
  await expect('no', /No HSM/)
}

test.serial(
  'the status predicts the restart of a program while HSMs are lost, with and without --strict',
  async (t) => {
    if (hasProgramTools(t)) await Promise.all([loseHsms(t, 'strict'), loseHsms(t, 'lenient')])
  },
)

test.serial('the status predicts a restart under mTLS and faults, and its check changes no log', async (t) => {
  if (!hasProgramTools(t)) return
  const instance = await startInstance(t)
  await Promise.all(['root', 'other'].map((name) => issue(t, instance, name)))
  await issue(t, instance, 'own', 'root')
  const admin = async (command: string) =>
    t.is((await runAsAdmin(instance, { certificate: 'own' }, `cluster mtls ${command}`)).status, 0)
  for (const name of ['root', 'other']) await admin(`register-trust-anchor --path ${name}.crt`)
  await admin('set-enforcement --level cluster')
  const { row, expect } = await withProgram(t, instance, { certificate: 'own' })
  const positions = async () => (await hsmsOf(instance)).map(({ position }) => position).join()
  await until(
    async () => new Set([await positions(), await positions(), await positions()]),
    ({ size }) => size === 1,
  )
  await expect('yes')
  await succeeds(t, instance, 'chaos', 'mass-start', '--percent', '50')
  t.is((await row())?.restart.verdict, 'unknown')
  await succeeds(t, instance, 'chaos', 'mass-start')
  await expect('no', /mass-start/)
  await succeeds(t, instance, 'chaos', 'heal')
  await admin('deregister-trust-anchor --certificate-reference 0x01')
  await expect('no', /No trust anchor/)
})

test.serial('a program is named after its script, and never after another argument', async (t) => {
  if (!hasProgramTools(t)) return
  const instance = await startInstance(t)
  const code = "import os, PyKCS11; PyKCS11.PyKCS11Lib().load(os.environ['HSMLAB_PKCS11_MODULE'])"
  for (const name of ['signer.py', 'secret.py']) await writeFile(instance.file(name), code)
  await succeeds(t, instance, 'chaos', 'mass-start')
  for (const args of [['-u', '-W', 'secret.py', './signer.py'], ['-m', 'signer'], ['-c', code], [`-uc${code}`]])
    await run(toolOf(t, 'pytest with PyKCS11'), [...args, 'secret.py'], { cwd: instance.folder, env: instance.env })
  t.regex(
    (await instance.status()).namedPrograms?.map(({ name }) => name).join() ?? '',
    /^signer\.py,signer,python[\d.]*$/,
  )
})

test.serial('the verdict on an installed client follows the settings file that it would find now', async (t) => {
  if (!hasProgramTools(t)) return
  const instance = await startInstance(t)
  await succeeds(t, instance, 'install-client', '--prefix', instance.file('client'))
  const env = { ...instance.env, HSMLAB_PKCS11_MODULE: instance.file('client/lib/libcloudhsm_pkcs11.so') }
  const { expect } = await withProgram(t, { ...instance, env })
  for (const { hsmId } of (await hsmsOf(instance)).slice(1)) await succeeds(t, instance, 'chaos', 'kill-hsm', hsmId)
  await expect('no')
  await instance.configure('configure-pkcs11', '--disable-key-availability-check')
  await expect('yes')
})
