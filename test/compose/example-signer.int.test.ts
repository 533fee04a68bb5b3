import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { freePort } from '@hsmlab/adapter-nats/testing'
import test, { type ExecutionContext } from 'ava'
import { hsmsOf, succeeds } from '../support/cluster.ts'
import { type Instance, PIN, startInstance } from '../support/instance.ts'
import { startOverNats } from '../support/nats.ts'
import { root } from '../support/repository.ts'
import { killGroup, launch } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'

/** Starts the application of examples/compose without Docker, with this instance's module and on a free loopback port. */
const startSigner = async (t: ExecutionContext, { env, file }: Instance, pin: string) => {
  const port = await freePort()
  const source = (await readFile(join(root, 'examples/compose/signer.py'), 'utf8'))
    .replace('"/opt/cloudhsm/lib/libcloudhsm_pkcs11.so"', 'os.environ["HSMLAB_PKCS11_MODULE"]')
    .replace('("", 8080)', `("127.0.0.1", ${port})`)
  await writeFile(file('signer.py'), source)
  const child = launch(toolOf(t, 'pytest with PyKCS11'), [file('signer.py')], { env: { ...env, CLOUDHSM_PIN: pin } })
  t.teardown(() => killGroup(child))
  let errors = ''
  child.stderr.on('data', (chunk: Buffer) => (errors += chunk.toString()))
  const sign = (): Promise<number | undefined> =>
    fetch(`http://127.0.0.1:${port}/sign`, { method: 'POST', body: 'order' }).then(
      ({ status }) => status,
      () => undefined,
    )
  return { child, sign, errors: async () => errors }
}

test.serial('the example signer starts although no HSM answers at first, and then survives incidents', async (t) => {
  if (!hasTools(t, 'pytest with PyKCS11', 'libhsmlab_pkcs11.so')) return
  const instance = await startInstance(t)
  const zones = (await hsmsOf(instance)).map(({ availabilityZone }) => availabilityZone)
  for (const zone of zones) await succeeds(t, instance, 'chaos', 'pause-az', zone)
  const { sign, errors } = await startSigner(t, instance, PIN)
  await until(errors, (text) => text.includes('retrying'))
  await succeeds(t, instance, 'chaos', 'heal')
  t.is(await until(sign, (status) => status !== undefined), 200)

  const faults = [
    'lose-sessions',
    'lose-login',
    'lose-handles',
    ...zones.slice(1).map((zone) => `kill-az ${zone}`),
    'call C_Sign --error CKR_FUNCTION_FAILED --times 2',
  ]
  for (const fault of faults) {
    await succeeds(t, instance, 'chaos', ...fault.split(' '))
    t.is(await sign(), 200, `${fault}: ${await errors()}`)
  }
})

test.serial('the example signer connects again after the client proxy has restarted', async (t) => {
  if (!hasTools(t, 'pytest with PyKCS11', 'libhsmlab_pkcs11.so')) return
  const instance = await startOverNats(t)
  if (instance === undefined) return
  const { sign } = await startSigner(t, instance, PIN)
  const signs = () => until(sign, (status) => status === 200)
  await signs()
  await succeeds(t, instance, 'chaos', 'restart-service', 'proxy')
  t.is(await signs(), 200)
})

test.serial('the example signer exits after one wrong password', async (t) => {
  if (!hasTools(t, 'pytest with PyKCS11', 'libhsmlab_pkcs11.so')) return
  const { child, errors } = await startSigner(t, await startInstance(t), 'user1:wrong-password')
  t.is(
    await until(
      async () => child.exitCode,
      (code) => code !== null,
    ),
    1,
  )
  t.notRegex(await until(errors, (text) => text.includes('giving up: CKR_PIN_INCORRECT')), /retrying: CKR_PIN/)
})
